title: Convert an Ingress to the current API
competencies: [D3.1, D5.3]
track: networking
minutes: 6
addons: [ingress-nginx]
variables:
  path: [/shop, /api, /static]
deployments: [{name: <<app>>, service: 8080, env: {TEXT: <<app>> ok}}]
files:
  ingress.yaml: |
    apiVersion: networking.k8s.io/v1beta1
    kind: Ingress
    metadata:
      name: <<app>>
      annotations: {kubernetes.io/ingress.class: nginx}
    spec:
      rules:
      - host: <<ns>>.example
        http:
          paths:
          - path: <<path>>
            backend: {serviceName: <<app>>, servicePort: 80}
text: The cluster refuses `~/<<ns>>/ingress.yaml`. Rewrite the file for the current API, without deprecated annotations, and apply it. Its path stands for itself and all paths below it.
docs: [https://kubernetes.io/docs/reference/using-api/deprecation-guide/#ingress-v122, https://kubernetes.io/docs/concepts/services-networking/ingress/]
checks:
- text: The API server accepts the file.
  test:
  - {run: kubectl -n <<ns>> apply --dry-run=server -f ~/<<ns>>/ingress.yaml, say: The cluster still refuses the file.}
- text: The Ingress routes that path and those below it, and no other.
  points: 2
  guard: &routed
  - expect: http('laptop', 'http://node-1<<path>>/7', '', '<<ns>>.example').body.contains('<<app>> ok')
    say: A request for `<<ns>>.example<<path>>/7` does not reach the Service.
  - expect: >-
      objects('Ingress', '', '<<ns>>').all(i, !has(i.spec.defaultBackend)
      && i.spec.rules.all(r, r.host == '<<ns>>.example' && r.http.paths.all(p, p.path in ['<<path>>', '<<path>>/'])))
    say: An Ingress also routes another host or path.
  expect: >-
    ['/', '<<path>>x'].all(path, http('laptop', 'http://node-1' + path, '', '<<ns>>.example').status == 404)
    && ['', '/' + <<workload>>.pods[0].name].all(rest, http('laptop', 'http://node-1<<path>>' + rest, '', '<<ns>>.example').body.contains('<<app>> ok'))
- text: The file creates that Ingress, and names the class only in a field.
  points: 2
  guard: *routed
  test:
  - let: {applied: "get('Ingress', '<<app>>', '<<ns>>').spec"}
    run: kubectl -n <<ns>> delete ingress --all && kubectl -n <<ns>> apply -f ~/<<ns>>/ingress.yaml
    expect: objects('Ingress', '', '<<ns>>').map(i, i.spec) == [applied]
    within: 1s
    say: The file does not create the Ingress `<<app>>` that is in the cluster.
  - expect: >-
      objects('Ingress', '', '<<ns>>').all(i, i.spec.ingressClassName == 'nginx'
      && !('kubernetes.io/ingress.class' in i.metadata.?annotations.orValue({})))
    within: 0s
    say: The file still has the deprecated annotation, or does not name the class.
hint: "`kubectl create ingress` with `--dry-run=client -o yaml` prints an Ingress in the current form. Its `--help` has examples."
explanation: In `networking.k8s.io/v1`, the backend is `service.name` and `service.port`, every path needs a `pathType`, and `ingressClassName` replaces the annotation.
solution:
- kubectl create ingress <<app>> --class=nginx --rule='<<ns>>.example<<path>>*=<<app>>:80' --dry-run=client -o yaml > ~/<<ns>>/ingress.yaml
- kubectl apply -f ~/<<ns>>/ingress.yaml
wrong:
- {why: Matches only the exact path, edit: {"*=": "="}}
- why: Keeps the annotation
  edit: {"--class=nginx": "--class=nginx --annotation=kubernetes.io/ingress.class=nginx"}
- why: Drops the host
  edit: {"--rule='<<ns>>.example": "--rule='"}
- why: Routes a second path
  edit: {"--class=nginx": "--class=nginx --rule=<<ns>>.example/admin=<<app>>:80"}
right:
- why: Saves the object from the cluster, as a list
  run: |
    kubectl create ingress <<app>> --class=nginx --rule='<<ns>>.example<<path>>/*=<<app>>:80'
    kubectl get ingress -o yaml > ~/<<ns>>/ingress.yaml
