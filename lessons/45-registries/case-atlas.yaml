apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: atlas}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        printf 'FROM nginx:1.27-alpine\nRUN echo old > /usr/share/nginx/html/index.html\n' | docker build -q --push -t registry.internal/atlas:2.3 -
        printf 'FROM nginx:1.27-alpine\nRUN echo new > /usr/share/nginx/html/index.html\n' | docker build -q -t registry.internal/atlas:2.4 -
        kubectl run atlas --image=registry.internal/atlas:2.4
  experiment:
    duration: 15s
  goals:
  - name: key
    expect: >-
      pod('atlas').reason.contains('Image') && events('Failed').exists(e, e.message.contains('not found'))
