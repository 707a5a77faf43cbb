apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: college}
spec:
  cluster: {profile: 7}
  addons: [ingress-nginx]
  manifests:
  - name: college.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: courses}
      spec:
        replicas: 1
        selector: {matchLabels: {app: courses}}
        template:
          metadata: {labels: {app: courses}}
          spec:
            containers:
            - name: courses
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: courses}
      spec:
        selector: {app: courses}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: home}
      spec:
        selector: {app: home}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: maths}
      spec:
        selector: {app: maths}
        ports: [{port: 80, targetPort: 8080}]
  timeline:
  - name: file
    at: 0s
    reveal: Never
    do:
      run:
        line: cat > ingress.yaml && kubectl apply -f ingress.yaml
        stdin: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: {name: college}
          spec:
            ingressClassName: nginx
            rules:
            - host: college.example
              http:
                paths:
                - path: /
                  pathType: Prefix
                  backend: {service: {name: home, port: {number: 80}}}
                - path: /courses
                  pathType: Prefix
                  backend: {service: {name: courses, port: {number: 80}}}
                - path: /courses/maths
                  pathType: Exact
                  backend: {service: {name: maths, port: {number: 80}}}
  experiment:
    duration: 8s
  goals:
  - name: key
    expect: >-
      http('laptop', 'http://node-1/courses/maths/notes', '', 'college.example').body.contains('courses-')
