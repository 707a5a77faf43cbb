import { expect, test } from "vitest"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { readManual } from "./manual.ts"

const pages = readManual().pages.filter(({ examples }) => examples.length > 0)

test.each(pages)("the live examples of $path run @slow", ({ examples }) => {
  const cluster = boot(defaultTopology)
  for (const { text, fails } of examples.flat()) {
    const { output, problem } = cluster.command(text.trim(), { shell: "reader" })
    expect(problem, `${text}\n${output}`).toMatch(fails ? /^exit/ : /^$/)
  }
})
