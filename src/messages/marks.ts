/** The marks on the cards of Pods and nodes. A card uses the `short` form where the `long` one does not fit. */
export const marks = {
  start: {
    kubelet: { long: "Waiting for the kubelet", short: "Not started" },
    preparing: { long: "Preparing to start", short: "Preparing" },
    pulling: { long: "Pulling the image", short: "Pulling image" },
    init: { long: "Running init container {{container}}", short: "Init container" },
    starting: { long: "Starting the container", short: "Starting" },
    startupProbe: { long: "Waiting for its startup probe", short: "Awaiting probe" },
    readinessProbe: { long: "Waiting for its readiness probe", short: "Awaiting probe" },
  },
  stop: {
    grace: { long: "Grace period", short: "Grace", spoken: "Its grace period is {{seconds}} s" },
    preStop: {
      long: "preStop hook",
      short: "preStop",
      spoken: "Its preStop hook is running, within a grace period of {{seconds}} s",
    },
    sigterm: {
      long: "SIGTERM sent",
      short: "SIGTERM",
      spoken: "SIGTERM was sent. SIGKILL follows when its grace period of {{seconds}} s ends",
    },
    stopped: { long: "Containers stopped", short: "Stopped", spoken: "Its containers have stopped" },
  },
  countdown: { kill: "SIGKILL in {{seconds}} s", left: "{{seconds}} s left", bare: "{{seconds}} s" },
}
