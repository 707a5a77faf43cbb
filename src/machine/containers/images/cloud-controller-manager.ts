import { component, flagOf, isLimited } from "./component.ts"

/** The simulated cloud's own build. Every provider publishes one. */
export const cloudControllerManager = {
  ...component("cloud-controller-manager", /^v1\.3\d\.\d{1,2}$/, 21_000_000, (process) => ({
    server: process.address,
    limited: isLimited(process),
    leaderElect: flagOf(process, "leader-elect") !== "false",
  })),
  repository: "registry.example/orrery/cloud-controller-manager",
}
