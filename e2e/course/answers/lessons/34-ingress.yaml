- goal: paths
  valid: |
    kubectl create ingress search --annotation=kubernetes.io/ingress.class=nginx --rule="books.example/search/*=search:$(kubectl get service search -o jsonpath='{.spec.ports[0].port}')"
- goal: rule
  wrong: |
    kubectl create ingress books --class=nginx --rule='books.example/x=books:81'
  says: No rule sends
- goal: rule
  valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: b}, spec: {ingressClassName: nginx, rules: [{host: books.example, http: {paths: [{path: /, pathType: ImplementationSpecific, backend: {service: {name: books, port: {number: 80}}}}]}}]}}' | kubectl  apply -f -
- goal: hosts
  wrong: |
    kubectl create ingress toys --class=nginx --rule="toys.example/=toys:$(kubectl get service toys -o jsonpath='{.spec.ports[0].port}')" --rule="toys.example/cart=toys:$(kubectl get service toys -o jsonpath='{.spec.ports[0].port}')"
  says: Only some paths
- goal: hosts
  valid: |
    kubectl create ingress toys --annotation=kubernetes.io/ingress.class=nginx --rule="toys.example/*=toys:$(kubectl get service toys -o jsonpath='{.spec.ports[0].port}')"
- {goal: rule, wrong: "kubectl create ingress books --class=nginx --rule='books.example/*=books:http'", says: No rule sends}
- goal: rule
  valid: |
    kubectl create ingress books --annotation=kubernetes.io/ingress.class=nginx --rule='books.example/*=books:80'
- goal: rule
  valid: |
    kubectl apply -f /opt/addons/ingress-nginx.yaml; sleep 30; kubectl create ingress books --class=nginx --rule='books.example/*=books:80'
- goal: controller
  wrong: |
    kubectl apply -f /opt/addons/ingress-nginx.yaml; kubectl patch ingress books --type=json -p '[{"op":"remove","path":"/spec/rules/0/host"}]'
  says: The rule has changed
- goal: hosts
  wrong: |
    kubectl create ingress toys --class=nginx --rule='toys.example/*=toys:3000' --annotation=nginx.ingress.kubernetes.io/rewrite-target=/
  says: so they cannot tell the pages apart
- goal: paths
  wrong: |
    kubectl create ingress s --class=nginx --rule='books.example/search*=search:80'; kubectl annotate ingress books nginx.ingress.kubernetes.io/rewrite-target=/
  says: so it cannot tell the pages apart
- goal: hosts
  valid: |
    kubectl patch svc toys --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":80}]'; kubectl create ingress toys --class=nginx --rule='toys.example/*=toys:80'
- goal: rule
  valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: b}, spec: {ingressClassName: nginx, rules: [{host: books.example, http: {paths: [{pathType: ImplementationSpecific, backend: {service: {name: books, port: {number: 80}}}}]}}]}}' | kubectl apply -f -
- goal: hosts
  valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: t}, spec: {ingressClassName: nginx, rules: [{host: toys.example, http: {paths: [{pathType: ImplementationSpecific, backend: {service: {name: toys, port: {number: 3000}}}}]}}]}}' | kubectl apply -f -
- goal: hosts
  valid: |
    kubectl create ingress toy --rule='toys.example/*=toy:80'; kubectl create ingress toys --class=nginx --rule='toys.example/*=toys:3000'
- goal: paths
  valid: |
    kubectl create ingress try --rule='books.example/search*=serach:80'; kubectl create ingress search --class=nginx --rule='books.example/search*=search:80'
