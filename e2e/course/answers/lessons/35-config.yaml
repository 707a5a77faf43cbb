- goal: password
  wrong: |
    kubectl create configmap db --from-literal=POSTGRES_PASSWORD=plain
    kubectl create deployment db --image=postgres:17
    kubectl patch deployment db -p 'spec: {template: {spec: {containers: [{name: postgres, envFrom: [{configMapRef: {name: db}}, {secretRef: {name: mail, optional: true}}]}]}}}'
  says: stored somewhere else
- goal: use
  wrong: |
    kubectl set env deployment/web --from=configmap/shop --keys=banner; kubectl set image deployment/web web=orrery.dev/shop/web:2.0
  says: no longer runs the image
- goal: password
  wrong: |
    kubectl patch secret mail -p 'stringData: {POSTGRES_PASSWORD: other}'
    kubectl create deployment db --image=postgres:17; kubectl set env deployment/db --from=secret/mail
  says: stored somewhere else
- goal: password
  wrong: kubectl create deployment db --image=postgres:17; kubectl set env deployment/db POSTGRES_PASSWORD=plain
  says: written in the Deployment
- goal: password
  valid: |
    kubectl create secret generic login --from-literal=key=postgres
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: helper, image: "busybox:1.37", command: [sleep, infinity]}, {name: postgres, image: "postgres:17", env: [{name: KEY, valueFrom: {secretKeyRef: {name: login, key: key}}}, {name: POSTGRES_PASSWORD, value: "$(KEY)"}]}]}}}}' | kubectl create -f -
- goal: password
  wrong: |
    kubectl create secret generic db --from-literal=POSTGRES_PASSWORD=s3cr3t-pw-1; echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: p, image: "postgres:17", env: [{name: POSTGRES_PASSWORD, value: s3cr3t-pw-1}]}]}}}}' | kubectl apply -f -; kubectl set env deployment/db --from=secret/db
  says: the password in the Deployment's last-applied-configuration annotation
- goal: password
  wrong: |
    kubectl create secret generic pg --from-literal=POSTGRES_PASSWORD=not-really-secret; kubectl create deployment db --image=postgres:17; kubectl set env deployment/db --from=secret/pg
  says: mail server's password, or the first database's
- goal: create
  valid: |
    echo 'Summer sale' > banner; kubectl create configmap shop --from-file=banner
