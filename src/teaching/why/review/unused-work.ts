// Work of the learner that has not reached the cluster.
import { defineCause } from "../../diagnosis/cause.ts"

export const commandFailed = defineCause("review/failed", {
  text: "Your command printed an error: {{error}}",
  blames: true,
})
export const notApplied = defineCause("review/not-applied", {
  text: "You have not applied {{path}} since you changed it.",
  blames: true,
  names: { command: "kubectl apply", file: "path" },
})
export const notBuilt = defineCause("review/not-built", {
  text: "You have not built an image since you changed {{path}}.",
  blames: true,
  names: { command: "docker build" },
})
