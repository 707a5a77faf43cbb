import type { CauseTable } from "./facts.ts"

export const start: CauseTable = {
  "The Pods have no valid credentials for a private registry": ({ name, release }) => ({
    stage: "pull",
    culprits: release,
    change: `A release moved ${name} to a ServiceAccount without a pull Secret`,
    prevention:
      "Create ServiceAccounts from a template that includes `imagePullSecrets`, or give the nodes access to the " +
      "registry with a kubelet credential provider.",
  }),
  "The application cannot write to a read-only file system": ({ name, release }) => ({
    stage: "start",
    culprits: release,
    change: `A release made the root file system of ${name} read-only`,
    prevention:
      "Run the image with a read-only root in CI first, for example with `docker run --read-only`. Mount an " +
      "`emptyDir` at each path that it writes.",
  }),
  "The image runs as root, which the security context forbids": ({ name, release }) => ({
    stage: "configure",
    culprits: release,
    change: `A release of ${name} shipped an image that runs as root`,
    prevention:
      "Set a numeric `USER` in the last stage of the Dockerfile, and check it in CI. `runAsUser` in the " +
      "manifest makes the Pod independent of the image's user.",
  }),
}
