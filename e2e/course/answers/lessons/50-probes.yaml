- goal: startup
  wrong: kubectl set env deployment/catalog START_SECONDS=1
  says: Leave START_SECONDS at 40
- goal: liveness
  wrong: |
    kubectl wait --for=create deployment/search
    kubectl patch deployment search -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {exec: {command: ["false"]}, periodSeconds: 20}}]}}}'
  says: must use port 8080
- goal: liveness
  valid: |
    kubectl wait --for=create deployment/search
    kubectl patch deployment search -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {exec: {command: [curl, -fs, "localhost:8080"]}}}]}}}'
- goal: startup
  wrong: |
    kubectl patch deployment catalog -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {initialDelaySeconds: 115}}]}}}'
  says: would not be detected in time
- goal: readiness
  wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, readinessProbe: {httpGet: {path: /version, port: 8080}, periodSeconds: 5}}]}}}'
  says: for /readyz
- goal: reproduced
  valid: |
    kubectl delete pods -l app=web
- goal: readiness
  wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, readinessProbe: {periodSeconds: 5, exec: {command: [sh, -c, "wget -qO- localhost:8080/readyz; true"]}}}]}}}'
  says: would still get requests 25 seconds later
- goal: readiness
  wrong: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, readinessProbe: {periodSeconds: 5, httpGet: {path: "/version?/readyz", port: 8080}}}]}}}'
  says: server reports whether it can take requests
- goal: readiness
  valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, readinessProbe: {periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 5, httpGet: {path: readyz, port: 8080}}}]}}}'
- goal: liveness
  valid: |
    kubectl wait --for=create deployment/search
    kubectl patch deployment search -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {periodSeconds: 60, failureThreshold: 4, httpGet: {path: /, port: 8080}}}]}}}'
- goal: liveness
  valid: |
    kubectl wait --for=create deployment/search
    kubectl patch deployment search -p 'spec: {template: {spec: {terminationGracePeriodSeconds: 2, containers: [{name: server, livenessProbe: {httpGet: {port: 8080}}}]}}}'
- goal: startup
  wrong: |
    kubectl patch deployment catalog -p 'spec: {template: {spec: {containers: [{name: server, startupProbe: {failureThreshold: 30, tcpSocket: {port: 8080}}, livenessProbe: {timeoutSeconds: 10}}]}}}'
  says: than 15 seconds to detect a hang
- goal: startup
  wrong: |
    kubectl patch deployment catalog -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {initialDelaySeconds: 80}}]}}}'
  says: hang would not be detected in time
- goal: liveness
  wrong: |
    kubectl wait --for=create deployment/search
    kubectl patch deployment search -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {initialDelaySeconds: 140, httpGet: {port: 80}}}]}}}'; sleep 115
  says: probe would restart a healthy server too
- goal: liveness
  wrong: |
    kubectl wait --for=create deployment/search
    kubectl patch deployment search -p 'spec: {template: {spec: {containers: [{name: server, livenessProbe: {periodSeconds: 50, httpGet: {port: 80}}}]}}}'; sleep 100
  says: probe would restart a healthy server too
- goal: startup
  valid: |
    kubectl patch deployment catalog -p 'spec: {template: {spec: {containers: [{name: server, startupProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 10, failureThreshold: 30}}]}}}'; kubectl scale deployment search --replicas=0
