/** The actions that install add-ons. */
export const addons = {
  argocd: "Install Argo CD",
  dashboard: "Install the dashboard",
  flannel: "Install the Flannel Pod network",
  gateway: "Install the Gateway API and its controller",
  "ingress-nginx": "Install ingress-nginx",
  kindnet: "Install the kindnet Pod network",
  monitoring: "Install monitoring: Prometheus and Alertmanager",
} as const
