apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: release-pipeline
spec:
  timeline:
  - name: login
    at: 0s
    reveal: Never
    do:
      run: >-
        argocd login argocd-server.argocd --insecure --username admin
        --password "$(argocd admin initial-password -n argocd | head -n 1)"
  - name: opened
    when: endpoints('web').ready > 0 && endpoints('api').ready > 0
    reveal: Never
    do: {traffic: {name: shoppers, to: svc/web, rps: 1, arrivals: even}}
  - name: theme
    when: "since('afternoon') > duration('45s')"
    reveal: Never
    fault:
      kind: GitPush
      with:
        repository: shop
        author: Dana Lee <dana@example.com>
        message: Redesign the storefront
        file: deploy/web.yaml
        find: web:1.0
        replacement: web:2.0
  - name: connections
    when: "since('theme') > duration('90s')"
    reveal: Never
    fault:
      kind: GitPush
      with:
        repository: shop
        author: Sam Okafor <sam@example.com>
        message: Update the API's dependencies
        file: deploy/api.yaml
        find: api:2.0
        replacement: api:2.2
  - name: memory
    when: "since('connections') > duration('75s')"
    reveal: Never
    fault:
      kind: GitPush
      with:
        repository: shop
        author: Priya Nair <priya@example.com>
        message: Halve the API's memory limit
        file: deploy/api.yaml
        find: 256Mi
        replacement: 128Mi
  - name: notes
    when: "since('memory') > duration('30s')"
    reveal: Never
    fault:
      kind: GitPush
      with:
        repository: shop
        author: Dana Lee <dana@example.com>
        message: Say who is on call
        files: {ON-CALL.md: "This week: you.\n"}
  - name: release
    when: "since('monday') > duration('3s')"
    fault:
      kind: GitPush
      with:
        repository: shop
        author: Dana Lee <dana@example.com>
        message: Release web 3.0
        file: deploy/web.yaml
        find: web:2.0
        replacement: web:3.0
  - name: accident
    when: "since('release') > duration('65s')"
    do: {delete: service/web}
