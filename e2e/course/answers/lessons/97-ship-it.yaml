# Prints the line
- goal: running
  wrong: |
    sleep 2; printf 'FROM busybox:1.37\nUSER 1000\nCMD echo Listening on port 3000 as user 1000; sleep 9999\n' > shop/Dockerfile
    docker build --push -t registry.internal/shop:1 shop; kubectl create deployment shop --image=registry.internal/shop:1
  says: still needs the server to answer on port 3000
# Without the folder static
- goal: running
  wrong: |
    sleep 2; printf 'FROM node:22-alpine\nWORKDIR /app\nCOPY package.json server.js ./\nRUN npm install\nUSER node\nCMD ["node", "server.js"]\n' > shop/Dockerfile
    docker build --push -t registry.internal/shop:1 shop; kubectl create deployment shop --image=registry.internal/shop:1
  says: needs the folder `static`
# Helper first, user in the manifest
- goal: running
  valid: |
    sleep 2; printf 'FROM node:22\nWORKDIR /app\nCOPY . .\nRUN npm install --omit=dev\nCMD ["node", "server.js"]\n' > shop/Dockerfile
    docker build --push -t registry.internal/me/store:1 shop
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: h, image: "busybox:1.37", command: [sleep, infinity]}, {name: w, image: "registry.internal/me/store:1", securityContext: {runAsUser: 1000}}]}}}}' | kubectl apply -f -
    kubectl expose deployment shop --port=80 --target-port=3000
    sed 's/blog/shop/; s/3000/80/' templates/gateway.yaml | kubectl apply -f -
# Hides healthz
- goal: published
  valid: |
    kubectl expose deploy shop --port=80 --target-port=3000; sed 's/blog/shop/; s/3000/80/' templates/gateway.yaml | kubectl apply -f -; kubectl patch httproute shop --type=merge -p 'spec: {rules: [{matches: [{path: {type: Exact, value: /}}, {path: {value: /order}}, {path: {value: /static}}], backendRefs: [{name: shop, port: 80}]}]}'
# No route for the buttons
- goal: published
  wrong: |
    kubectl expose deploy shop --port=80 --target-port=3000; sed 's/blog/shop/; s/3000/80/' templates/gateway.yaml | kubectl apply -f -; kubectl patch httproute shop --type=merge -p 'spec: {rules: [{matches: [{path: {type: Exact, value: /}}, {path: {value: /static}}], backendRefs: [{name: shop, port: 80}]}]}'
  says: The buttons' POST request for /order is not routed
# Secret with a second key
- goal: protected
  valid: |
    kubectl create secret generic db --from-literal=password=abc123 --from-literal=host=db
    echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: r, image: "redis:7.4", args: [--requirepass, $(password)], envFrom: [{secretRef: {name: db}}]}]}}}}' | kubectl apply -f -
    kubectl create service clusterip db --clusterip=None --tcp=6379; kubectl set env deploy/shop --from=secret/db --prefix=DB_
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | kubectl apply -f -
    kubectl patch statefulset db -p 'spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: db}}], containers: [{name: r, args: [--requirepass, $(password), --appendonly, "yes"], volumeMounts: [{name: data, mountPath: /data}]}]}}}'
# Helper before Redis
- goal: protected
  valid: |
    kubectl create secret generic db --from-literal=password=abc123
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {terminationGracePeriodSeconds: 2, containers: [{name: h, image: "busybox:1.37", command: [sleep, infinity]}, {name: r, image: "redis:7.4", args: [--requirepass, $(password)], envFrom: [{secretRef: {name: db}}]}]}}}}' | kubectl apply -f -
    kubectl expose deploy db --port=6379; kubectl set env deploy/shop DB_HOST=db; kubectl set env deploy/shop --from=secret/db --prefix=DB_
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | kubectl apply -f -
    kubectl patch deployment db -p 'spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: db}}], containers: [{name: r, args: [--requirepass, $(password), --appendonly, "yes"], volumeMounts: [{name: data, mountPath: /data}]}]}}}'
# Uses another Redis, without a password
- goal: protected
  wrong: |
    kubectl create secret generic db --from-literal=password=abc123
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: r, image: "redis:7.4", args: [--requirepass, $(password)], envFrom: [{secretRef: {name: db}}]}]}}}}' | kubectl apply -f -
    kubectl create deploy redis --image=redis:7.4; kubectl expose deploy redis --port=6379; kubectl set env deploy/shop DB_HOST=redis
  says: The shop stores its orders somewhere else than in the Pod labelled app=db
# hostPath, and a claim at another path
- goal: durable
  wrong: |
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | kubectl apply -f -
    kubectl patch deploy db -p 'spec: {template: {spec: {volumes: [{name: d, hostPath: {path: /srv/redis}}, {name: c, persistentVolumeClaim: {claimName: db}}], containers: [{name: redis, args: [--requirepass, $(PASSWORD), --appendonly, "yes"], volumeMounts: [{name: d, mountPath: /data}, {name: c, mountPath: /c}]}]}}}'
  says: A new Pod must start on another node, and find the same /data there
# A patient probe of the home page
- goal: healing
  wrong: |
    kubectl patch deploy shop -p 'spec: {template: {spec: {terminationGracePeriodSeconds: 5, containers: [{name: shop, livenessProbe: {httpGet: {path: /, port: 3000}, failureThreshold: 9}}]}}}'
  says: When the database is down
# postStart, and the autoscaler that the same step requires
- goal: lossless
  valid: |
    kubectl patch deploy shop -p 'spec: {template: {spec: {containers: [{name: shop, lifecycle: {postStart: {exec: {command: [sleep, "8"]}}, preStop: {exec: {command: [sleep, "5"]}}}}]}}}'
    kubectl set resources deploy shop --requests=cpu=500m; kubectl autoscale deployment shop --min=3 --max=8 --cpu=60%
# A second host
- goal: published
  wrong: |
    kubectl expose deployment shop --port=80 --target-port=3000
    sed 's/blog/shop/; s/3000/80/; /hostnames/,+1d' templates/gateway.yaml | kubectl apply -f -
  says: under other host names too
# Exactly the three CPUs of the peak
- goal: scalable
  wrong: |
    kubectl set resources deploy shop --requests=cpu=500m --limits=cpu=500m; kubectl autoscale deployment shop --min=2 --max=6 --cpu=60%
  says: Raise the limit or `maxReplicas`
# Enough CPU, too late
- goal: scalable
  wrong: |
    kubectl set resources deploy shop --requests=cpu=1; kubectl autoscale deployment shop --min=2 --max=6 --cpu=80%
  says: the shop grew too late
# Small Pods that never have to grow
- goal: scalable
  valid: |
    kubectl set resources deploy shop --requests=cpu=500m --limits=cpu=500m; kubectl autoscale deployment shop --min=8 --max=10 --cpu=60%
