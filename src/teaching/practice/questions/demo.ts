import type { Demo, Question } from "./bank.ts"
import { latestEdition, profileOfEdition } from "../editions.ts"

const marker = "/tmp/.demo-ready"
export const isDemoReady = `file('laptop', '${marker}').exists`

/** The text of a scenario that sets up a question's demonstration and names the command to run. */
export function demoScenario({ id, question, right }: Question, { setup = "", run, shows }: Demo): string {
  return JSON.stringify({
    apiVersion: "orrery.dev/v1alpha1",
    kind: "Scenario",
    metadata: { name: `question-${id}` },
    spec: {
      title: "See the answer in a cluster",
      description: [
        question,
        `Answer: ${right}.`,
        `Run \`${run}\``,
        shows,
        "To return to your exam, open the KCNA-style exam on the Practice page.",
      ].join("\n\n"),
      cluster: { profile: profileOfEdition(latestEdition), nodes: 2 },
      timeline: [
        {
          name: "setup",
          at: "0s",
          do: { run: { shell: "setup", line: `set -e\n${setup.trimEnd()}\ntouch ${marker}` } },
        },
      ],
      openWhen: isDemoReady,
      // There is nothing to pass or fail, so the cluster runs until the learner leaves.
      stopWhen: [{ when: "false", verdict: "Passed" }],
    },
  })
}
