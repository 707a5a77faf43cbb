apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: payroll}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        mkdir -p ~/payroll/config && cd ~/payroll
        echo 'require("http").createServer((_, r) => r.end("ok")).listen(3000, () => console.log("Listening on port 3000"))' > server.js
        echo example-npm > npm.key
        echo example-bank > config/bank.key
        echo example-mail > config/mail.key
        echo config/mail.key > .dockerignore
        echo '{"name": "app", "version": "1.0.0"}' > package.json
        cat > Dockerfile <<'END'
        FROM node:22 AS build
        WORKDIR /app
        COPY . .
        RUN npm install

        FROM node:22-alpine
        COPY --from=build /app/server.js .
        COPY config config
        USER 1000
        END
        docker build -q -t payroll:1 .
        docker save payroll:1 | grep -aoE 'example-(npm|bank|mail)' | sort -u > ~/leaked
  experiment:
    duration: 20s
  goals:
  - name: key
    expect: >-
      file('laptop', 'leaked').text.trim() == 'example-bank'
