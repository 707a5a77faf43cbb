// Values that Helm ignores or drops without a word.
import { releaseIn } from "../../../commands/helm/storage.ts"
import { fromBase64 } from "../../../core/base/base64.ts"
import { listAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { defineCause, type Cause } from "../../diagnosis/cause.ts"
import { keysAt, remark, type ObjectRule } from "./work.ts"

const unknownValue = defineCause("review/unknown-value", {
  text: "Helm accepts any value, but the chart of the release {{name}} does not use these: {{values}}. helm show values lists those that it does.",
  blames: true,
  names: { value: "values" },
})
const droppedValue = defineCause("review/dropped-value", {
  text: "The upgrade of {{name}} reset these values to the chart's defaults: {{values}}. If you meant to keep them, set them again.",
  blames: true,
  names: { value: "values" },
})

type Path = readonly string[]

const leavesOf = (values: Json | undefined): readonly Path[] =>
  Object.entries(isObject(values) ? values : {}).flatMap(([key, value]) =>
    isObject(value) ? leavesOf(value).map((path) => [key, ...path]) : [[key]],
  )

export const ineffectiveValues: ObjectRule = (object, ctx) => {
  const release = object.metadata.labels?.["status"] === "deployed" ? releaseIn(object) : undefined
  if (!release) return []
  const { name, namespace, version, chart, config, info } = release
  const templates = listAt(chart, "templates")
    .map((file) => fromBase64(textAt(file, "data")))
    .join("\n")
  const isRead = (path: Path): boolean =>
    valueAt(chart.values, path) !== undefined ||
    path.some((_, i) =>
      templates
        .split(`.Values.${path.slice(0, i + 1).join(".")}`)
        .slice(1)
        .some((rest) => /^[^\w.]/.test(rest)),
    )
  // A release does not record its subcharts. They may read any value, and so may a template that takes all of them.
  const mayReadAny = keysAt(chart.metadata).includes("dependencies") || /\.Values(?![.\w])/.test(templates)
  const unread = mayReadAny ? [] : leavesOf(config).filter((path) => !isRead(path))
  const previous = releaseIn(ctx.object(`secrets/${namespace}/sh.helm.release.v1.${name}.v${version - 1}`))
  const earlier = textAt(info, "description").startsWith("Upgrade") ? leavesOf(previous?.config) : []
  const dropped = earlier.filter((path) => isRead(path) && valueAt(config, path) === undefined)
  const report = (cause: Cause, paths: readonly Path[]): ReturnType<ObjectRule> =>
    paths.length === 0 ? [] : [remark(cause, object, { name, values: paths.map((path) => path.join(".")).join(", ") })]
  return [...report(unknownValue, unread), ...report(droppedValue, dropped)]
}
