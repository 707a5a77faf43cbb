- {goal: by-hand, wrong: "docker run -d -p 8080:80 httpd:2.4", says: it is not the shop}
- goal: declared
  wrong: |
    kubectl create deployment site --image=orrery.dev/shop/site:1.0 --replicas=3; kubectl patch deployment site -p 'spec: {template: {spec: {nodeName: node-1}}}'
  says: tied to one node
- goal: by-hand
  valid: |
    mkdir www; echo Hi > www/index.html; docker run -d --name site -p 127.0.0.1:8080:80 -v ~/www:/usr/share/nginx/html/extra:ro orrery.dev/shop/site:1.0
- goal: by-hand
  wrong: |
    docker run -d --name site -p 8080:80 orrery.dev/shop/site:2.0
  says: 1.0 in a container on the laptop
- goal: restarted
  wrong: |
    docker run -d -p 8080:8080 -e TEXT=nginx orrery.dev/server:1
  says: 1.0 in a container on the laptop
- goal: declared
  valid: |
    kubectl create deployment site --image=orrery.dev/shop/site:1.0 --replicas=3 --port=80; kubectl expose deployment site
- goal: declared
  valid: |
    kubectl create deployment site --image=orrery.dev/shop/site:1.0 --replicas=3 --port=80; kubectl expose deployment site --type=NodePort
- goal: own
  wrong: |
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: preview}, spec: {replicas: 2, selector: {matchLabels: {app: preview}}, template: {metadata: {labels: {app: preview}}, spec: {nodeSelector: {topology.kubernetes.io/zone: zone-a}, containers: [{name: a, image: "orrery.dev/shop/site:2.0"}]}}}}' | kubectl apply -f -
  says: no other node could run the site
- goal: own
  wrong: |
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: preview}, spec: {replicas: 2, selector: {matchLabels: {app: site}}, template: {metadata: {labels: {app: site}}, spec: {containers: [{name: a, image: "orrery.dev/shop/site:2.0"}]}}}}' | kubectl apply -f -
  says: the two sites cannot be told apart
- goal: own
  valid: |
    echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: preview}, spec: {replicas: 2, selector: {matchLabels: {app: preview}}, template: {metadata: {labels: {app: preview}}, spec: {containers: [{name: a, image: "orrery.dev/shop/site:2.0"}]}}}}' | kubectl apply -f -
- goal: own
  wrong: |
    kubectl create deployment preview --image=orrery.dev/shop/site:2.0 --replicas=2; kubectl scale deployment site --replicas=5
  says: Deployment default/site was changed, in replicas
