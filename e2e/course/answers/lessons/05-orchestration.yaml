- {goal: by-hand, wrong: "docker run -d -p 8080:80 httpd:2.4", says: it is not nginx}
- goal: declared
  wrong: |
    kubectl create deployment site --image=nginx:1.27 --replicas=3; kubectl patch deployment site -p 'spec: {template: {spec: {nodeName: node-1}}}'
  says: tied to one node
