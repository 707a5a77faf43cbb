import { expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { translateMessage as t } from "../../../messages/format.ts"
import { reason } from "../../../teaching/diagnosis/cause.ts"
import type { GoalReport } from "../../../worker/protocol/scenario.ts"
import { commandFailed, notApplied } from "../../../teaching/why/review/unused-work.ts"
import { blame, observation } from "../../../world/scenarios/findings/claim.ts"
import { chooseMessage, type Message } from "./choose-message.ts"
import { goalMessages } from "./goal-messages.ts"
import { plainError } from "./plain-error.ts"

openCatalogue()

const unused = reason("review/unused", { kind: "Secret", name: "a" }, "")
const unapplied = notApplied({ path: "a.yaml" }, "")
const json = String.raw`{\"f:image\":{},\"f:name\":{}}`

const choose = (why: string, report: Partial<GoalReport>, ...others: Message[]) =>
  chooseMessage([...goalMessages(t, why, { stage: "settled", text: "Found.", causes: [], ...report }), ...others])

test.each([
  ["finding", "if there is nothing else", choose("", {})],
  ["diagnosis", "before the finding", choose("", { causes: [unused] })],
  ["advice", "on one mistake, before the diagnosis", choose("Do.", { causes: [unused] })],
  ["diagnosis", "before advice on a symptom", choose("Do.", { causes: [unused], isAdviceGeneral: true })],
  ["finding", "before advice on a symptom", choose("Do.", { comparesValues: true, isAdviceGeneral: true })],
  ["review", "before the advice", choose("Do.", { causes: [unapplied] })],
  ["waiting", "while a change takes effect", choose("Do.", { stage: "settling" })],
  [
    "coach",
    "without waiting",
    choose("Do.", { stage: "checking" }, { rank: "refused", source: "coach", text: "Typo." }),
  ],
])("shows the source %s %s", (source, _, choice) => expect(choice?.shown.source).toBe(source))

const comparison = {
  mistake: { reason: reason("solution/somewhere", { place: "`image`" }, ""), claims: [blame({ field: "spec.image" })] },
  correction: [reason("solution/spelling", { value: "`nginx`" }, "")],
}
const place = "The mistake is in `image`."
const noImage = { ...reason("cause/no-such-image", {}, ""), claim: observation({ field: "image", value: "ngnix" }) }

test.each([
  ["follows the author's reason", choose("Why.", { comparison }), "advice", "comparison"],
  ["follows a diagnosis of the same place", choose("", { comparison, causes: [noImage] }), "diagnosis", "comparison"],
  ["leads a diagnosis of another place", choose("", { comparison, causes: [unused] }), "comparison", "diagnosis"],
  ["displaces advice on a symptom", choose("Do.", { comparison, isAdviceGeneral: true }), "comparison", "finding"],
  ["follows a file that is not applied", choose("Why.", { comparison, causes: [unapplied] }), "review", "comparison"],
])("a proved place %s", (_, choice, shown, evidence) => {
  expect([choice?.shown.source, choice?.evidence?.source]).toEqual([shown, evidence])
  expect([choice?.shown.text, choice?.evidence?.text]).toContain(place)
  expect(choice?.correction).toBe("The lesson spells it `nginx`.")
})

test("a failed test shows what it saw, after the author's sentence", () => {
  expect(choose("Why.", { isOfTest: true })).toMatchObject({ shown: { text: "Why." }, evidence: { text: "Found." } })
})

test("advice that gives away a value is only offered", () => {
  const choice = choose("Use port 6379.", { valuesToFind: ["6379"] })
  expect(choice).toMatchObject({ shown: { text: "Found." }, correction: "Use port 6379.", others: [] })
})

test("the other messages are details, unless they are about an older text", () => {
  expect(choose("Do.", {})?.others.map(({ text }) => text)).toEqual(["Found."])
  expect(choose("Do.", {}, { rank: "refused", source: "unapplied", text: "Apply." })?.others).toEqual([])
  expect(choose("", { text: "" })).toBeUndefined()
})

test("raw output is never the message", () => {
  const causes = [commandFailed({ error: json }, "")]
  expect(choose("Do.", { causes })?.shown).toMatchObject({
    text: "Your last change failed. Its error is under Details.",
    output: json,
  })
})

test.each([
  ["spec.backendRefs[0]: Invalid value: Must have port for Service reference", "not valid: Must have port"],
  [
    'spec.from: Unsupported value: "a": supported values: "All", "Same"',
    'cannot be "a". It must be one of "All", "Same".',
  ],
  [
    'spec.port: Invalid value: "integer": spec.port in body must be of type string: "integer"',
    "`port` is not valid: must be of type string.",
  ],
  ['spec.schedule: Invalid value: "0 2 * *": expected exactly 5 fields, found 4: [0 2 * *]', "[0 2 * *]"],
  ["Job for haproxy.service failed because the control process exited", "`haproxy` failed to start."],
  ["Unable to find image 'a:latest' locally docker: pull access denied for a", "There is no image `a:latest`."],
  ["docker: Error response from daemon: Conflict. See 'docker run --help'.", "That failed: Conflict."],
  ["src refspec master does not match any failed to push some refs", "There is no branch `master`."],
  ['strict decoding error: unknown field "spec.replica"', "There is no field `spec.replica`."],
  ["spec.containers[1].image: Required value", "`image` is missing."],
  ['spec.containers[0].volumeMounts[0].name: Not found: "log"', '`name` refers to "log", which is not defined.'],
  ["spec.ports[0].port: Invalid value: 0: must be between 1 and 65535", "`port` is not valid: must be between 1"],
  [
    'The Deployment "a" is invalid: spec.selector: Invalid value: {"a":"b"}: field is immutable',
    "`selector` is not allowed",
  ],
  ['Error from server (NotFound): pods "a" not found', 'That failed: pods "a" not found.'],
])("picks the point out of %j", (error, sentence) => expect(plainError(t, error)).toContain(sentence))

test("a proved place that the author's sentence already has is a detail", () => {
  const claims = [blame({ field: "spec.ports[0].nodePort", value: "31340" })]
  const report = { comparison: { ...comparison, mistake: { ...comparison.mistake, claims } }, adviceClaims: claims }
  expect(choose("The node port is 31340.", report)?.evidence).toBeUndefined()
  expect(choose("Kubernetes picks the port.", report)?.evidence?.source).toBe("comparison")
})

test("an exit code comes with the command that tells more", () => {
  const ended = reason("not/ended", {}, "pods/shop/a", { logsCommand: "kubectl logs a -n shop" })
  expect(choose("", { causes: [ended] })?.shown.text).toContain("`kubectl logs a -n shop`")
})
