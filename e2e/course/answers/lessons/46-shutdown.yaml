- goal: exits
  wrong: |
    echo 'process.on("SIGTERM", () => process.exit(0))' >> ~/checkout/server.js
    docker build --push -t registry.internal/checkout:2 ~/checkout; kubectl set image deployment/checkout app=registry.internal/checkout:2
  says: gets no answer
- goal: lossless
  wrong: |
    kubectl patch deployment checkout -p 'spec: {template: {spec: {terminationGracePeriodSeconds: 8, containers: [{name: app, lifecycle: {preStop: {exec: {command: [sleep, "25"]}}}}]}}}'
  says: waits to be killed
- goal: exits
  wrong: |
    echo 'process.on("SIGTERM", () => setTimeout(() => process.exit(0), 35000))' >> checkout/server.js; docker build --push -t registry.internal/checkout:9 ~/checkout; kubectl set image deployment/checkout app=registry.internal/checkout:9
  says: exit by itself within its grace period
- goal: exits
  wrong: |
    echo 'process.on("SIGTERM", () => server.close(() => process.exit(0)))' >> checkout/server.js; kubectl patch deployment checkout -p 'spec: {template: {spec: {terminationGracePeriodSeconds: 0}}}'; docker build --push -t registry.internal/checkout:9 ~/checkout; kubectl set image deployment/checkout app=registry.internal/checkout:9
  says: before it can answer its open orders
