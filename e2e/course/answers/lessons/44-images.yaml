- goal: production
  wrong: |
    mkdir ~/other; printf 'FROM orrery.dev/server:1\nENV PORT=3000\nUSER 1000\n' > ~/other/Dockerfile
    docker build -t hello:3 ~/other
  says: not with the Node.js program
- goal: production
  valid: |
    cd ~/hello; printf 'FROM node:22-slim\nWORKDIR /srv\nCOPY package.json server.js ./\nRUN npm install --omit=dev\nUSER node\nENTRYPOINT ["node"]\nCMD ["server.js"]\n' > Dockerfile
    docker build -t hello:3 .; docker run -d -p 9090:3000 hello:3
- {goal: started, wrong: "docker pull nginx:1.27; docker tag nginx:1.27 hello:1; docker run -d hello:1", says: not the program}
- goal: changed
  wrong: |
    cd ~/hello; echo "RUN sed -i 's/Hello from/Hi from/' server.js" >> Dockerfile
    docker build -t hello:2 .; docker rm -f hello; docker run -d -p 8080:3000 hello:2
  says: does not hold hello/server.js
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
