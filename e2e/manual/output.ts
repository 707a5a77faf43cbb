// Output that a page shows is compared with the product's, in the situation that the page describes.
import { expect } from "vitest"
import { goalFeedback } from "../../src/cli/diagnosis-text.ts"
import type { JsonObject } from "../../src/core/base/json.ts"
import { seconds } from "../../src/core/base/time.ts"
import { boot, type HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../src/world/cluster/topology.ts"
import { webManifest, type Checker } from "./blocks.ts"
import { fieldsOf, scenarioWith } from "./fragments.ts"
import { apply, clusterAfter, enter } from "./in-cluster.ts"
import { readersFolder, runOrrery } from "./orrery-command.ts"

function play(cluster: HeadlessCluster, spec: JsonObject): HeadlessCluster {
  cluster.sendToRunner({ type: "play/start", script: scenarioWith(spec).script })
  cluster.run(seconds(20))
  return cluster
}

/** By page. Each gets the text of the block above the output. */
const producers: Readonly<Record<string, (example: string) => string | Promise<string>>> = {
  images: (script) => enter(boot(defaultTopology), script),
  labs: (script) => runOrrery(readersFolder(), script.split("\n")[0]?.split(" ").slice(1) ?? []),
  feedback(goals) {
    const cluster = clusterAfter("kubectl run client --image=nginx:1.27")
    enter(cluster, "kubectl create deployment shop --image=orrery.dev/server:1 && kubectl expose deploy shop --port=80")
    return goalFeedback(play(cluster, fieldsOf(goals)), "served").why
  },
  preserve(goals) {
    const cluster = boot(defaultTopology)
    apply(cluster, webManifest.replace("path: /, port: 80", "path: /, port: 81"))
    play(cluster, fieldsOf(goals))
    apply(cluster, webManifest.replace(/ *readinessProbe.*\n/, ""))
    cluster.run(seconds(20))
    return goalFeedback(cluster, "released").why
  },
  scenarios() {
    const timeline = [{ name: "break", at: "1s", do: { kubectl: "scale deployment web --replica=0" } }]
    return play(boot(defaultTopology), { timeline }).scenarioRun?.why ?? ""
  },
}

/** Ignores line breaks and the random part of a Pod's name. */
const normalized = (text: string): string =>
  text
    .trim()
    .replaceAll(/\s+/g, " ")
    .replaceAll(/-\w{8,10}-\w{5}\b/g, "-POD")

export const outputChecker: Checker = {
  name: "is what the product prints",
  claims: ({ page, language }) => language === "text" && page in producers,
  async check({ page, text, earlier }) {
    const output = await producers[page]?.(earlier.at(-1)?.text ?? "")
    expect(normalized(output ?? "")).toContain(normalized(text))
  },
}
