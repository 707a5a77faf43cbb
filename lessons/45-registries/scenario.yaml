apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: registries
spec:
  openWhen: happened('named') && happened('running')
  timeline:
  - name: named
    when: has(get('Service', 'shop').status.loadBalancer.ingress)
    reveal: Never
    do:
      run: echo "$(kubectl get service shop -o jsonpath='{.status.loadBalancer.ingress[0].ip}') shop.example" | sudo tee -a /etc/hosts
  - name: build
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl cordon node-3
        kubectl scale deployment shop --replicas=2
        mkdir -p ~/shop && cd ~/shop
        cat > index.html <<'END'
        <title>Version 1</title>
        <style>
          body { margin: 0; background: #eff4ff; font: 14px system-ui }
          header { background: #1d4ed8; color: white }
          header, h1 { font: bold 17px system-ui }
          body > * { margin: 0; padding: 9px 14px }
          h1 { float: right; margin: 0 }
        </style>
        <header>Stargazer <h1>Version 1</h1></header>
        <h3>Open all night</h3>
        <p>Brass orrery $189, telescope $249, moon lamp $39</p>
        END
        cat > server.js <<'END'
        const fs = require("node:fs")
        const http = require("node:http")

        http.createServer((request, response) => {
          response.setHeader("Content-Type", "text/html")
          response.end(fs.readFileSync("index.html", "utf8"))
        }).listen(3000)

        process.on("SIGTERM", () => setTimeout(() => process.exit(0), 2000))
        END
        cat > Dockerfile <<'END'
        FROM node:22-alpine
        WORKDIR /app
        COPY --chown=1000 server.js index.html ./
        USER 1000
        CMD ["node", "server.js"]
        END
        docker build -q -t registry.internal/shop:1.0 .
        docker run -d --name shop -p 8080:3000 registry.internal/shop:1.0
  - name: running
    when: reaches('laptop', 'http://localhost:8080')
    do: {say: "The shop runs on your laptop, at localhost:8080."}
  - name: scale
    when: "since('scale') > duration('2s')"
    do: {run: kubectl uncordon node-3 && kubectl scale deployment shop --replicas=3}
