import * as fc from "fast-check"
import { expect, it } from "vitest"
import { LaptopScript } from "../../dev/testing/laptop-script.ts"
import { caseCount } from "../../dev/testing/case-count.ts"

const word = fc.constantFrom(
  "a",
  "$X",
  "'b c'",
  '"$(echo q)"',
  "*.yaml",
  "$((1+2))",
  "-n",
  "|",
  "web.yaml",
  "nowhere",
  "${Y:-z}",
  "/tmp",
)
const command = fc
  .tuple(
    fc.constantFrom(
      "echo",
      "cat",
      "grep",
      "sed",
      "sort",
      "head",
      "read",
      "cd",
      "ls",
      "kubectl get",
      "kubectl apply -f",
      "sleep 1;",
      "seq 3",
      "xargs",
      "tee",
      "watch",
      "curl",
      "export",
      "alias",
      "test",
      "tr",
      "wc",
      "vi",
      "sh -c",
      "exit",
      "nonsense",
    ),
    fc.array(word, { maxLength: 3 }),
  )
  .map(([name, words]) => `${name} ${words.join(" ")}`)
const line = fc.oneof(
  fc
    .array(
      fc.tuple(command, fc.constantFrom(" | ", " && ", " || ", "; ", " > /tmp/f; ", " 2>&1 | ", " < web.yaml | ")),
      { minLength: 1, maxLength: 4 },
    )
    .map((parts) => parts.map(([one, joint]) => one + joint).join("") + "true"),
  command.map((each) => `while true; do ${each}; done`),
  command.map((each) => `for i in 1 2; do ${each} $i; done | cat`),
  command.map((each) => `f() { ${each}; }; f; (f); X=$(f)`),
  fc.string({ maxLength: 40 }),
  fc.string({
    unit: fc.constantFrom(
      "|",
      "&",
      ";",
      "(",
      ")",
      "{",
      "}",
      "$",
      "`",
      "'",
      '"',
      "<",
      ">",
      "\\",
      "\n",
      "a",
      " ",
      "!",
      "#",
      "*",
      "=",
      "[",
      "]",
    ),
    maxLength: 20,
  }),
)
const action = fc.oneof(
  fc.record({
    type: fc.constant("line" as const),
    line,
    shell: fc.option(fc.constantFrom("1", "2"), { nil: undefined }),
  }),
  fc.record({
    type: fc.constantFrom("interrupt" as const, "eof" as const, "type" as const, "edited" as const),
    of: fc.integer({ min: 1, max: 12 }),
    text: fc.string({ maxLength: 12 }),
  }),
)

/** Performs these actions, and advances the clock after each. */
function perform(
  laptop: LaptopScript,
  actions: readonly (typeof action extends fc.Arbitrary<infer D> ? D : never)[],
): void {
  for (const each of actions) {
    if (each.type === "line") laptop.enter(each.line, each.shell === undefined ? {} : { shell: each.shell })
    else if (each.type === "interrupt") laptop.interrupt(`run-${each.of}`)
    else if (each.type === "edited") laptop.edited(`run-${each.of}`, each.text)
    else laptop.type(`run-${each.of}`, each.type === "eof" ? null : `${each.text}\n`)
    laptop.run(0.7)
  }
}

it("arbitrary terminal input never stops the simulation, and replays identically from the start or from a checkpoint @medium", async () => {
  const opened = new LaptopScript().world.checkpoint()
  await fc.assert(
    fc.property(fc.array(action, { minLength: 2, maxLength: 14 }), (actions) => {
      const half = Math.floor(actions.length / 2)
      const one = new LaptopScript(opened)
      perform(one, actions.slice(0, half))
      const checkpoint = one.world.checkpoint()
      const forked = new LaptopScript(checkpoint, one.entered)
      perform(one, actions.slice(half))
      const again = new LaptopScript(opened)
      perform(again, actions)
      perform(forked, actions.slice(half))
      expect(again.world.hash()).toBe(one.world.hash())
      expect(forked.world.hash()).toBe(one.world.hash())
    }),
    { numRuns: caseCount(20, 5, 2) },
  )
})
