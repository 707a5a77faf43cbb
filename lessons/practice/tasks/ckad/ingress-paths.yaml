title: Route paths with an Ingress
competencies: [D5.3, A3.5]
track: networking
minutes: 5
addons: [ingress-nginx]
variables:
  path: [/api, /search, /media]
  port: [8000, 9000]
deployments: [{name: site, service: 8080, env: {TEXT: Site}}, {name: <<app>>, env: {TEXT: <<app>> ok}}]
setup: kubectl expose deployment <<app>> --port=<<port>> --target-port=8080
text: |
  Create an Ingress of the class `nginx` for the host `<<ns>>.example` only. It sends `<<path>>` and the paths below it to the Service `<<app>>`, and all other paths to `site`, without rewriting them.
  Test it with `curl -H 'Host: <<ns>>.example' http://node-1<<path>>/7`.
docs: [https://kubernetes.io/docs/concepts/services-networking/ingress/]
guard:
- expect: >-
    http('laptop', 'http://node-1/', '', 'www.<<ns>>.example').status == 404
  say: Other hosts are served too.
checks:
- text: "`<<path>>` and the paths below it reach `<<app>>`."
  expect: "['<<path>>', '<<path>>/' + <<workload>>.pods[0].name].all(path, http('laptop', 'http://node-1' + path, '', '<<ns>>.example').body.contains('<<app>> ok'))"
- text: Other paths reach `site`.
  expect: "['/', '/' + <<workload>>.pods[0].name, '<<path>>x'].all(path, http('laptop', 'http://node-1' + path, '', '<<ns>>.example').body.contains('Site'))"
  test:
  - run: "curl -s -H 'Host: <<ns>>.example' http://node-1/orrery-trial/7"
    expect: logs('app=site', '<<ns>>').contains('/orrery-trial/7')
    say: The Ingress rewrites the path of a request, so the site never sees it.
hint: Look up the ports with `kubectl get services`. In `kubectl create ingress --rule`, a path that ends with `*` is a prefix.
explanation: In `--rule`, a trailing `*` makes a path a prefix. The backend's port is that of the Service.
solution: kubectl create ingress <<app>> --class=nginx --rule='<<ns>>.example<<path>>*=<<app>>:<<port>>' --rule='<<ns>>.example/*=site:80'
wrong:
- {why: Matches exact paths, edit: {"*=": "="}}
- {why: Guesses the port, edit: {":<<port>>": ":80"}}
- why: Covers only the path of the example
  edit: {"<<path>>*=": "<<path>>=<<app>>:<<port>>' --rule='<<ns>>.example<<path>>/7*="}
- why: Strips the prefix with a rewrite, which sends every page of the site to its root
  run: |
    kubectl create ingress a --class=nginx --annotation='nginx.ingress.kubernetes.io/rewrite-target=/$2' --rule='<<ns>>.example<<path>>(/|$)(.*)*=<<app>>:<<port>>' --rule='<<ns>>.example/*=site:80' \
      --dry-run=client -o yaml | sed s/Prefix/ImplementationSpecific/ | kubectl apply -f -
right:
- why: Names the ports of the Services
  edit:
    "site:80": "site:http"
    "kubectl create": |-
      kubectl patch service site --type=json -p '[{op: add, path: /spec/ports/0/name, value: http}]'
      kubectl create
