apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: menu}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        printf 'FROM nginx:1.27-alpine\nRUN echo old > /usr/share/nginx/html/index.html\n' | docker build -q --push -t registry.internal/menu:stable -
        cat > menu.yaml <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: menu}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-1}
          containers:
          - name: app
            image: registry.internal/menu:stable
        END
        kubectl apply -f menu.yaml && kubectl wait pod menu --for=condition=Ready
        printf 'FROM nginx:1.27-alpine\nRUN echo new > /usr/share/nginx/html/index.html\n' | docker build -q -t registry.internal/menu:stable -
        docker push registry.internal/menu:stable > push.log
        kubectl delete pod menu && kubectl apply -f menu.yaml
  experiment:
    duration: 25s
  goals:
  - name: key
    expect: >-
      file('menu', '/usr/share/nginx/html/index.html').text.contains('old') && file('laptop', 'push.log').text.contains('digest')
