// No model solution runs the commands that hints and explanations quote within a sentence.
import { expect, test } from "vitest"
import { builtinLessons, filesIn } from "../../src/cli/lesson-folders.ts"
import { millis } from "../../src/core/base/time.ts"
import { boot } from "../../src/world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../src/world/cluster/topology.ts"

const files = Object.entries(filesIn(builtinLessons))

const onLaptop = ["kubectl", "helm", "docker"]
const onNode = ["kubeadm", "etcdctl", "etcdutl", "crictl", "systemctl"]

test.each([...onLaptop, ...onNode])("%s has every subcommand and flag that the course quotes @slow", (tool) => {
  const host = onNode.includes(tool) ? "control-plane" : undefined
  const start = boot(defaultTopology)
  const quoted = new RegExp(`(?<=\`)${tool} [^\`\\n]+(?=\`)`, "g")
  const commands = new Map(files.flatMap(([path, text]) => (text.match(quoted) ?? []).map((line) => [line, path])))
  expect(commands.size).toBeGreaterThan(0)

  const unknown = [...commands].flatMap(([line, path]) => {
    const cluster = start.fork()
    const result = cluster.start(line.replaceAll(/<<.*?>>|\{\{.*?\}\}/g, "name"), { host })
    cluster.run(millis(1))
    const [error] = /.*(unknown (command|flag|shorthand)|No help topic|not defined).*/i.exec(result().output) ?? []
    return error === undefined ? [] : [`lessons/${path}: ${line}: ${error}`]
  })
  expect(unknown).toEqual([])
})
