- goal: production
  wrong: |
    mkdir ~/other; printf 'FROM orrery.dev/server:1\nENV PORT=3000\nUSER 1000\n' > ~/other/Dockerfile
    docker build -t shop:3 ~/other
  says: does not have the greeting
- goal: production
  valid: |
    cd ~/shop; printf 'FROM node:22-slim\nWORKDIR /srv\nCOPY package.json server.js ./\nRUN npm install --omit=dev\nUSER node\nENTRYPOINT ["node"]\nCMD ["server.js"]\n' > Dockerfile
    docker build -t shop:3 .; docker run -d -p 9090:3000 shop:3
- {goal: started, wrong: "docker pull nginx:1.27; docker tag nginx:1.27 shop:1; docker run -d shop:1", says: not the program}
- goal: changed
  wrong: |
    cd ~/shop; echo "RUN sed -i 's/Opening/Closing/' server.js" >> Dockerfile
    docker build -t shop:2 .; docker rm -f shop; docker run -d -p 8080:3000 shop:2
  says: does not have the greeting
- goal: cached
  wrong: |
    printf 'FROM node:22\nWORKDIR /app\nCOPY package.json .\nRUN npm install\nCOPY . .\nCMD ["node", "server.js"]\n' > ~/shop/Dockerfile; docker images; sleep 60
  says: Now build it
- goal: production
  wrong: |
    cd ~/shop; printf 'FROM node:22 AS build\nWORKDIR /app\nCOPY package.json server.js ./\nRUN npm install\nFROM gcr.io/distroless/nodejs22-debian12\nCOPY --from=build /app /app\nCMD ["/app/server.js"]\n' > Dockerfile
    docker build -t shop:3 .
  says: run as root
- goal: production
  valid: |
    cd ~/shop; printf 'FROM node:22 AS build\nWORKDIR /app\nCOPY package.json server.js ./\nRUN npm install\nFROM gcr.io/distroless/nodejs22-debian12:nonroot\nCOPY --from=build /app /app\nCMD ["/app/server.js"]\n' > Dockerfile
    docker build -t shop:3 .
- goal: started
  wrong: |
    printf 'FROM busybox:1.37\nCMD echo Listening; sleep 9999\n' | docker build -t shop:1 -; docker run -d shop:1
  says: runs, but not the program in ~/shop
- goal: changed
  valid: |
    cd shop; sed -i 's/soon/soon, again/' server.js; docker build -t shop:2 -t shop:latest .; docker rm -f shop; docker run -d -p 8080:3000 shop
- goal: changed
  wrong: |
    cd shop; sed -i 's/<h1>/<h1> /' server.js; docker build -t shop:2 .; docker rm -f shop; docker run -d -p 8080:3000 shop:2
  says: shop/server.js still has the old greeting
- goal: cached
  valid: |
    cd ~/shop; printf 'FROM node:22\nWORKDIR /app\nCOPY package.json .\nRUN npm install\nCOPY . .\nRUN npm --version\nCMD ["node", "server.js"]\n' > Dockerfile; docker build -t shop:2 .
- goal: cached
  valid: |
    cd ~/shop; printf 'FROM node:22\nWORKDIR /app\nCOPY package.json .\nRUN npm install\nFROM gcr.io/distroless/nodejs22-debian12\nWORKDIR /app\nCOPY --from=0 /app .\nCOPY server.js .\nCMD ["server.js"]\n' > Dockerfile; docker build -t shop:2 .
- goal: production
  wrong: |
    cd ~/shop; printf 'FROM node:22-alpine\nUSER node\nWORKDIR /home/node\nCOPY --chown=node package.json server.js ./\nCMD npm install && node server.js\n' > Dockerfile; docker build -t shop:3 .
  says: The dependencies are not in shop:3
- goal: production
  wrong: |
    mkdir o; cd o; cp ../shop/package.json .; echo 'require("express")().get("/", (q, r) => r.send("<h1>x</h1>")).listen(3000)' > server.js; printf 'FROM node:22-alpine\nWORKDIR /app\nCOPY . .\nRUN npm install\nUSER node\nCMD ["node", "server.js"]\n' > Dockerfile; docker build -t shop:3 .
  says: have the greeting that is in ~/shop/server.js
- goal: started
  valid: |
    sleep 2; podman build -t shop:1 ~/shop; podman run -d shop:1
- goal: changed
  valid: |
    cd shop; sed -i 's/Opening soon/Hi/' server.js; podman build -t shop:2 .; podman rm -f shop; podman run -d -p 8080:3000 shop:2
- goal: cached
  valid: |
    printf 'from node:22\nworkdir /app\ncopy package.json package.json\nrun npm install\ncopy . .\ncmd node server.js\n' > ~/shop/Dockerfile; docker build -t shop:2 ~/shop
# Edited again after the build
- goal: changed
  valid: |
    sed -i 's/Opening soon/Hi/' ~/shop/server.js; docker build -t shop:2 ~/shop; echo '// Next: a footer' >> ~/shop/server.js; docker rm -f shop; docker run -d -p 8080:3000 shop:2
