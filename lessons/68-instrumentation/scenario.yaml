apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: instrumentation
spec:
  openWhen: happened('checkout-ready')
  timeline:
  - name: checkout
    at: 0s
    reveal: Never
    do:
      run: |-
        mkdir -p ~/checkout ~/payments && cd ~/checkout
        cat > server.js <<'END'
        const app = require("express")()
        const placeOrder = require("./orders")

        app.get("/", async (req, res) => {
          await placeOrder()
          res.send("Order placed\n")
        })
        app.listen(3000)
        END
        cat > orders.js <<'END'
        let count = 0

        module.exports = function placeOrder() {
          const needsFraudCheck = ++count % 10 === 0
          return new Promise((resolve) => setTimeout(resolve, needsFraudCheck ? 1600 : 50))
        }
        END
        cat > package.json <<'END'
        {
          "dependencies": { "express": "^5.1.0", "prom-client": "^15.1.3" }
        }
        END
        cat > Dockerfile <<'END'
        FROM node:22-alpine
        WORKDIR /app
        COPY package.json .
        RUN npm install
        COPY . .
        USER node
        CMD ["node", "server.js"]
        END
        cat > checkout.yaml <<'END'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: checkout
        spec:
          selector:
            matchLabels: {app: checkout}
          template:
            metadata:
              labels: {app: checkout}
            spec:
              terminationGracePeriodSeconds: 3
              containers:
              - name: app
                image: registry.internal/checkout:1
                readinessProbe:
                  tcpSocket: {port: 3000}
                  periodSeconds: 3
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: checkout
          labels: {component: checkout}
        spec:
          selector: {app: checkout}
          ports:
          - {name: http, port: 80, targetPort: 3000}
        END
        cp Dockerfile package.json ~/payments
        sed s/checkout/payments/ checkout.yaml > ~/payments/payments.yaml
        docker build -q --push -t registry.internal/checkout:1 .
        kubectl apply -f checkout.yaml
  - name: checkout-ready
    when: endpoints('checkout').ready > 0
    reveal: Never
    do: {traffic: {name: customers, to: svc/checkout, rps: 2}}
  - name: payments
    when: "since('trying') > duration('0s')"
    reveal: Never
    do:
      run: |-
        cd ~/payments
        cat > server.js <<'END'
        const app = require("express")()
        const prom = require("prom-client")

        const duration = new prom.Histogram({
          name: "payment_duration_seconds",
          help: "Time to take a payment",
          labelNames: ["method", "order"],
        })
        let lastOrder = 1000

        app.get("/", (req, res) => {
          const order = ++lastOrder
          const method = order % 2 ? "card" : "invoice"
          const stop = duration.startTimer({ method, order })
          setTimeout(() => {
            stop()
            res.send(`Order ${order} is paid\n`)
          }, 80)
        })

        app.get("/metrics", async (req, res) => {
          res.type(prom.register.contentType)
          res.send(await prom.register.metrics())
        })
        app.listen(3000)
        END
        cat >> payments.yaml <<'END'
        ---
        apiVersion: monitoring.coreos.com/v1
        kind: ServiceMonitor
        metadata:
          name: payments
        spec:
          selector:
            matchLabels: {component: payments}
          endpoints:
          - {port: http, interval: 15s}
        END
        docker build -q --push -t registry.internal/payments:1 .
        kubectl apply -f payments.yaml
  - name: trial-begins
    when: happened('payments') && promql('up{job="payments"} == 1').size() > 0
    do: {traffic: {name: testers, to: svc/payments, rps: 2}}
  - name: trial-ends
    when: traffic('testers').sent >= 100
    do: {traffic: {name: testers, rps: 0}}
  - name: payers
    when: "since('opening') > duration('0s')"
    do: {traffic: {name: payers, to: svc/payments, rps: 5}}
  - name: killed
    when: happened('payers') && pods('app.kubernetes.io/name=prometheus', 'monitoring').exists(p, p.restarts > 0)
    do: {traffic: {name: payers, rps: 1}}
