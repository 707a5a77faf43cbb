- goal: startup
  wrong: kubectl set env deployment/catalog START_SECONDS=1
  says: Leave START_SECONDS at 40
- goal: liveness
  wrong: |
    kubectl patch deployment search -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {exec: {command: ["false"]}, periodSeconds: 20}}]}}}'
  says: must use port 8080
- goal: liveness
  valid: |
    kubectl patch deployment search -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {exec: {command: [curl, -fs, "localhost:8080"]}}}]}}}'
- goal: startup
  wrong: |
    kubectl patch deployment catalog -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {initialDelaySeconds: 115}}]}}}'
  says: would not be detected in time
- goal: readiness
  wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, readinessProbe: {httpGet: {path: /version, port: 8080}, periodSeconds: 5}}]}}}'
  says: for /readyz
