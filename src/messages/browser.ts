/** The Browser pane. */
export const browser = {
  address: "Address",
  placeholder: "Type an address",
  invalid: "That is not a web address. Try one like node-1:30080 or https://shop.example/.",
  shortcut: "{{kind}} {{name}}",
  back: "Back",
  forward: "Forward",
  reload: "Reload",
  options: "Browser options",
  visits: "Recent visits, and which server answered",
  visitsOfStep: "Visits during this step (paused)",
  noAnswer: "No answer",
  autoRefresh: "Auto-refresh",
  autoRefreshHint: "Reload the page every second, and show which Pod answered each time",
  open: "Open",
  openHint: "Open {{url}} in the Browser pane",
  page: "Simulated web page",
  intro: "This browser runs on your simulated laptop. It reaches the cluster as curl does, and not the real internet.",
  nothingToOpen: "For something to open, run kubectl apply -f shop.yaml, and then type node-1:30080 above.",
  paused: "The request waits while the simulation is paused.",
  past: "You are in the past. A request starts a new branch.",
  notWebLink: "The Browser pane opens only http and https addresses.",
  omitted: {
    scripts: "This page has scripts, which do not run here.",
    embedded: "Frames, media and meta refresh are not simulated.",
  },
  took: "{{millis}} ms",
  answeredBy: "Answered by {{server}} on {{machine}} {{image}}",
  failedResources_one: "1 file failed",
  failedResources_other: "{{count}} files failed",
  tunnelled: "Reached through this laptop's tunnel into the cluster. A real laptop needs kubectl port-forward.",
  path: "Path",
  pathHint: "Show the path of this request in the diagram",
  details: "Headers and files",
  remoteAddress: "Remote address",
  redirectedFrom: "Redirected from",
  clear: "Clear cookies, cache and accepted certificates",
  responses: "Recent responses",
  servers: "{{count}} servers",
  laneSummary_one: "1 request, {{failed}} failed",
  laneSummary_other: "{{count}} requests, {{failed}} failed",
  notLoaded: "This site cannot be reached",
  notPrivate: "Your connection is not private",
  proceed: "Proceed to {{host}} (unsafe)",
  hint: {
    hostsFile: "The internet is not simulated. If this is the host of an Ingress, point it at the ingress controller:",
    noInternet:
      "The internet is not simulated. To use this name for a Gateway or a LoadBalancer Service, add the name and that object's external IP to /etc/hosts.",
    localhost:
      "localhost is your laptop, and no program or container is listening on this port. For a Docker container, docker ps --all shows whether it runs and which ports it publishes. For a Service, use kubectl port-forward. For a LoadBalancer, a NodePort or an Ingress, you can also run:",
    nothingListens:
      "localhost is your laptop, and nothing is listening on this port. A Docker container must be running and publish it. A Service needs a running kubectl port-forward.",
    noController:
      "An Ingress needs an ingress controller, and this cluster has no IngressClass. Set the Ingress's ingressClassName to nginx, and install that controller:",
  },
  error: {
    unresolved: "The IP address of {{host}} was not found in /etc/hosts or DNS.",
    refused: "{{host}} refused the connection.",
    unreachable: "There is no route to {{host}}.",
    reset: "The connection to {{host}} was reset.",
    empty: "{{host}} closed the connection without a response.",
    timeout: "{{host}} took too long to respond.",
    "not TLS": "{{host}} does not speak TLS on this port. Try http:// instead.",
    "unknown name": "The server has no certificate for {{host}}.",
    "redirect loop": "{{host}} redirected too many times.",
    "bad redirect": "{{host}} redirected to something that is not a web address.",
    "too large": "The page is larger than the 2 million characters that this browser loads.",
    "control plane": "Opening the control plane's own ports in this browser is not simulated. Use curl or kubectl.",
    untrusted: "The certificate of {{host}} was issued by an authority that this laptop does not trust.",
    "self-signed": "The certificate of {{host}} is self-signed, so no trusted authority confirms whose it is.",
    expired: "The certificate of {{host}} has expired.",
    "wrong name": "The server's certificate is for another name than {{host}}.",
  },
} as const

/** The attributions and, below them, the event log lines for the browser's inputs. */
export const browserActors = {
  "browser/open": "You",
  "browser/reload": "You",
  "browser/back": "You",
  "browser/forward": "You",
  "browser/proceed": "You",
  "browser/clear": "You",
  "browser/auto-refresh": "You",
  "browser/auto-refresh_off": "You",
} as const

export const browserLines = {
  "browser/open": "opened {{url}} in the browser.",
  "browser/reload": "reloaded the page in the browser.",
  "browser/back": "went back in the browser.",
  "browser/forward": "went forward in the browser.",
  "browser/proceed": "accepted a certificate in the browser.",
  "browser/clear": "cleared the browser's cookies and cache.",
  "browser/auto-refresh": "turned on auto-refresh in the browser.",
  "browser/auto-refresh_off": "turned off auto-refresh in the browser.",
} as const

export const browserRefused = {
  "browser/none":
    "this cluster's laptop has no browser, because it uses an earlier profile. Use curl, or a new cluster",
  "browser/url": "{{url}} is not an http or https address",
  "browser/long": "an address can have at most {{url}} characters, and a form {{form}}",
} as const
