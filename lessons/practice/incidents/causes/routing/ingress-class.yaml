title: An Ingress names a class that no controller serves
level: 1
stage: route
alone: true
symptoms: [site-down]
needs: [ingress]
variables:
  class: [traefik, external, public]
commit:
  message: |
    Bring the manifests in line with staging

    The two environments should differ only in their sizes.
  patch:
    Ingress/<<product>>:
      metadata: {labels: {app.kubernetes.io/part-of: <<product>>}}
      spec: {ingressClassName: <<class>>}
evidence:
- {run: "curl -s http://203.0.113.10/", shows: 404 Not Found}
- {run: kubectl get ingresses -n <<namespace>>, shows: <<class>>}
fix:
  patch:
    Ingress/<<product>>: {spec: {ingressClassName: nginx}}
allow: [Ingress/<<product>>]
why: class[^]*<<class>>
hints:
- The 404 comes from the Ingress controller, not from the shop. Look at the Ingress.
- Compare its class with `kubectl get ingressclasses`.
explanation: >-
  The Ingress got the class `<<class>>` from the staging cluster, and the controller here serves only `nginx`. It ignored
  the Ingress and answered with its default 404.
culprits:
- {type: commit, subject: Bring the manifests in line with staging}
change: A commit gave the Ingress a class that no controller serves
prevention: >-
  Keep `ingressClassName` among the settings of each environment. The API server accepts a class that does not exist, so
  request the public address after each deployment.
lesson: ingress
docs: https://kubernetes.io/docs/concepts/services-networking/ingress/#ingress-class
