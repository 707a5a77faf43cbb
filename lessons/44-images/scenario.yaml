apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: images
spec:
  timeline:
  - name: source
    at: 0s
    reveal: Never
    do:
      run: |-
        mkdir -p ~/shop && cd ~/shop
        cat > server.js <<'EOF'
        const express = require("express")

        const greeting = "Opening soon"

        const page = `<style>
          body { margin: 0; background: #eff4ff; font: 14px system-ui }
          header { background: #1d4ed8; color: white }
          header, h1 { font: bold 17px system-ui }
          body > * { margin: 0; padding: 9px 14px }
        </style>
        <header>Stargazer</header>
        <h1>${greeting}</h1>
        <p>Brass orrery $189, telescope $249, moon lamp $39</p>
        `

        const app = express()
        app.get("/", (request, response) => response.send(page))
        app.listen(3000, () => console.log("Listening on port 3000"))

        process.on("SIGTERM", () => process.exit(0))
        EOF
        cat > package.json <<'EOF'
        {
          "name": "shop",
          "version": "1.0.0",
          "dependencies": { "express": "^4.21.0" }
        }
        EOF
        cat > Dockerfile <<'EOF'
        FROM node:22
        WORKDIR /app
        COPY . .
        RUN npm install
        EXPOSE 3000
        CMD ["node", "server.js"]
        EOF
        echo PAYMENT_TOKEN=example-7f3a91 > .env
  - name: refused
    when: "happened('visit') && !reaches('laptop', 'localhost:3000')"
    do: {say: "Nothing listens on the laptop's port 3000."}
  - name: served
    when: "happened('unpublished') && http('laptop', 'http://localhost:8080').body.contains('Stargazer')"
    do: {say: "The shop answers on the laptop's port 8080."}
