apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: wiki}
spec:
  cluster: {profile: 4}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        mkdir ~/wiki && cd ~/wiki
        echo 'require("http").createServer((_, r) => r.end("ok")).listen(5000, () => console.log("Listening on port 5000"))' > server.js
        cat > Dockerfile <<'END'
        FROM node:22-alpine
        COPY server.js .
        EXPOSE 80
        CMD ["node", "server.js"]
        END
        docker build -q -t wiki:1 .
        docker run -d --name wiki -p 9000:80 wiki:1
        docker run -d --name repaired -p 9001:5000 wiki:1
  experiment:
    duration: 15s
  goals:
  - name: key
    expect: >-
      !reaches('laptop', 'http://localhost:9000') && reaches('laptop', 'http://localhost:9001')
