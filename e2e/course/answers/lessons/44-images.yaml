- goal: production
  wrong: |
    mkdir ~/other; printf 'FROM orrery.dev/server:1\nENV PORT=3000\nUSER 1000\n' > ~/other/Dockerfile
    docker build -t hello:3 ~/other
  says: does not have the greeting
- goal: production
  valid: |
    cd ~/hello; printf 'FROM node:22-slim\nWORKDIR /srv\nCOPY package.json server.js ./\nRUN npm install --omit=dev\nUSER node\nENTRYPOINT ["node"]\nCMD ["server.js"]\n' > Dockerfile
    docker build -t hello:3 .; docker run -d -p 9090:3000 hello:3
- {goal: started, wrong: "docker pull nginx:1.27; docker tag nginx:1.27 hello:1; docker run -d hello:1", says: not the program}
- goal: changed
  wrong: |
    cd ~/hello; echo "RUN sed -i 's/Hello from/Hi from/' server.js" >> Dockerfile
    docker build -t hello:2 .; docker rm -f hello; docker run -d -p 8080:3000 hello:2
  says: does not have the greeting
- goal: cached
  wrong: |
    printf 'FROM node:22\nWORKDIR /app\nCOPY package.json .\nRUN npm install\nCOPY . .\nCMD ["node", "server.js"]\n' > ~/hello/Dockerfile; docker images; sleep 60
  says: Now build it
- goal: production
  wrong: |
    cd ~/hello; printf 'FROM node:22 AS build\nWORKDIR /app\nCOPY package.json server.js ./\nRUN npm install\nFROM gcr.io/distroless/nodejs22-debian12\nCOPY --from=build /app /app\nCMD ["/app/server.js"]\n' > Dockerfile
    docker build -t hello:3 .
  says: run as root
- goal: production
  valid: |
    cd ~/hello; printf 'FROM node:22 AS build\nWORKDIR /app\nCOPY package.json server.js ./\nRUN npm install\nFROM gcr.io/distroless/nodejs22-debian12:nonroot\nCOPY --from=build /app /app\nCMD ["/app/server.js"]\n' > Dockerfile
    docker build -t hello:3 .
- goal: started
  wrong: |
    printf 'FROM busybox:1.37\nCMD echo Listening; sleep 9999\n' | docker build -t hello:1 -; docker run -d hello:1
  says: runs, but not the program in ~/hello
- goal: changed
  valid: |
    cd hello; sed -i 's/a container/a container, again/' server.js; docker build -t hello:2 -t hello:latest .; docker rm -f hello; docker run -d -p 8080:3000 hello
- goal: changed
  wrong: |
    cd hello; sed -i 's/<h1>/<h1> /' server.js; docker build -t hello:2 .; docker rm -f hello; docker run -d -p 8080:3000 hello:2
  says: hello/server.js still has the old greeting
- goal: cached
  valid: |
    cd ~/hello; printf 'FROM node:22\nWORKDIR /app\nCOPY package.json .\nRUN npm install\nCOPY . .\nRUN npm --version\nCMD ["node", "server.js"]\n' > Dockerfile; docker build -t hello:2 .
- goal: cached
  valid: |
    cd ~/hello; printf 'FROM node:22\nWORKDIR /app\nCOPY package.json .\nRUN npm install\nFROM gcr.io/distroless/nodejs22-debian12\nWORKDIR /app\nCOPY --from=0 /app .\nCOPY server.js .\nCMD ["server.js"]\n' > Dockerfile; docker build -t hello:2 .
- goal: production
  wrong: |
    cd ~/hello; printf 'FROM node:22-alpine\nUSER node\nWORKDIR /home/node\nCOPY --chown=node package.json server.js ./\nCMD npm install && node server.js\n' > Dockerfile; docker build -t hello:3 .
  says: The dependencies are not in hello:3
- goal: production
  wrong: |
    mkdir o; cd o; cp ../hello/package.json .; echo 'require("express")().get("/", (q, r) => r.send("<h1>x</h1>")).listen(3000)' > server.js; printf 'FROM node:22-alpine\nWORKDIR /app\nCOPY . .\nRUN npm install\nUSER node\nCMD ["node", "server.js"]\n' > Dockerfile; docker build -t hello:3 .
  says: have the greeting that is in ~/hello/server.js
- goal: started
  valid: |
    sleep 2; podman build -t hello:1 ~/hello; podman run -d hello:1
- goal: changed
  valid: |
    cd hello; sed -i 's/Hello from a container/Hi/' server.js; podman build -t hello:2 .; podman rm -f hello; podman run -d -p 8080:3000 hello:2
- goal: cached
  valid: |
    printf 'from node:22\nworkdir /app\ncopy package.json package.json\nrun npm install\ncopy . .\ncmd node server.js\n' > ~/hello/Dockerfile; docker build -t hello:2 ~/hello
# Edited again after the build
- goal: changed
  valid: |
    sed -i 's/Hello from a container/Hi/' ~/hello/server.js; docker build -t hello:2 ~/hello; echo '// Next: a footer' >> ~/hello/server.js; docker rm -f hello; docker run -d -p 8080:3000 hello:2
