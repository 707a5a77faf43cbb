apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: recipes}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        mkdir ~/recipes && cd ~/recipes
        echo 'require("http").createServer((_, r) => r.end("ok")).listen(3000, () => console.log("Listening on port 3000"))' > server.js
        echo '{"name": "app", "version": "1.0.0"}' > package.json
        echo '[]' > menu.json
        cat > Dockerfile <<'END'
        FROM node:22-alpine
        WORKDIR /app
        COPY package.json .
        COPY menu.json .
        RUN npm install
        COPY server.js .
        END
        docker build -q -t recipes:1 .
        echo '["soup"]' > menu.json
        docker build -t recipes:2 . > ~/build.log 2>&1
  experiment:
    duration: 20s
  goals:
  - name: key
    expect: >-
      file('laptop', 'build.log').text.matches('COPY package.json .\\s+#[0-9]+ CACHED')
      && file('laptop', 'build.log').text.matches('COPY menu.json .\\s+#[0-9]+ DONE')
