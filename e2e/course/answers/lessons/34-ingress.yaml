- goal: paths
  valid: |
    kubectl create ingress search --annotation=kubernetes.io/ingress.class=nginx --rule="shop.example/search/*=search:$(kubectl get service search -o jsonpath='{.spec.ports[0].port}')"
- goal: rule
  wrong: |
    kubectl create ingress shop --class=nginx --rule='shop.example/x=web:81'
  says: No rule sends
- goal: rule
  valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: b}, spec: {ingressClassName: nginx, rules: [{host: shop.example, http: {paths: [{path: /, pathType: ImplementationSpecific, backend: {service: {name: web, port: {number: 80}}}}]}}]}}' | kubectl  apply -f -
- goal: hosts
  wrong: |
    kubectl create ingress blog --class=nginx --rule="blog.example/=blog:$(kubectl get service blog -o jsonpath='{.spec.ports[0].port}')" --rule="blog.example/cart=blog:$(kubectl get service blog -o jsonpath='{.spec.ports[0].port}')"
  says: Only some paths
- goal: hosts
  valid: |
    kubectl create ingress blog --annotation=kubernetes.io/ingress.class=nginx --rule="blog.example/*=blog:$(kubectl get service blog -o jsonpath='{.spec.ports[0].port}')"
- {goal: rule, wrong: "kubectl create ingress shop --class=nginx --rule='shop.example/*=web:http'", says: No rule sends}
- goal: rule
  valid: |
    kubectl create ingress shop --annotation=kubernetes.io/ingress.class=nginx --rule='shop.example/*=web:80'
- goal: rule
  valid: |
    kubectl apply -f /opt/addons/ingress-nginx.yaml; sleep 30; kubectl create ingress shop --class=nginx --rule='shop.example/*=web:80'
- goal: controller
  wrong: |
    echo "203.0.113.80 shop.example blog.example" | sudo tee -a /etc/hosts
    kubectl apply -f /opt/addons/ingress-nginx.yaml; kubectl patch ingress shop --type=json -p '[{"op":"remove","path":"/spec/rules/0/host"}]'
  says: The rule has changed
- goal: hosts
  wrong: |
    kubectl create ingress blog --class=nginx --rule='blog.example/*=blog:3000' --annotation=nginx.ingress.kubernetes.io/rewrite-target=/
  says: so they cannot tell the pages apart
- goal: paths
  wrong: |
    kubectl create ingress s --class=nginx --rule='shop.example/search*=search:80'; kubectl annotate ingress shop nginx.ingress.kubernetes.io/rewrite-target=/
  says: so it cannot tell the pages apart
- goal: hosts
  valid: |
    kubectl patch svc blog --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":80}]'; kubectl create ingress blog --class=nginx --rule='blog.example/*=blog:80'
- goal: rule
  valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: b}, spec: {ingressClassName: nginx, rules: [{host: shop.example, http: {paths: [{pathType: ImplementationSpecific, backend: {service: {name: web, port: {number: 80}}}}]}}]}}' | kubectl apply -f -
- goal: hosts
  valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: t}, spec: {ingressClassName: nginx, rules: [{host: blog.example, http: {paths: [{pathType: ImplementationSpecific, backend: {service: {name: blog, port: {number: 3000}}}}]}}]}}' | kubectl apply -f -
- goal: hosts
  valid: |
    kubectl create ingress blg --rule='blog.example/*=blg:80'; kubectl create ingress blog --class=nginx --rule='blog.example/*=blog:3000'
- goal: paths
  valid: |
    kubectl create ingress try --rule='shop.example/search*=serach:80'; kubectl create ingress search --class=nginx --rule='shop.example/search*=search:80'
- {goal: controller, wrong: kubectl apply -f /opt/addons/ingress-nginx.yaml, says: does not know both host names}
- {goal: retire, wrong: kubectl delete service web blog, says: still needs both Services}
