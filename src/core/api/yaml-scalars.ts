import { CORE_SCHEMA, NOT_RESOLVED, boolYaml11Tag, defineScalarTag, nullYaml11Tag, strTag, type Schema } from "js-yaml"
import { fromBase64 } from "../base/base64.ts"
import { mapping, mergeKeyTags, sequence } from "./yaml-merge.ts"
import { fraction, wholeNumber } from "./yaml-numbers.ts"

/**
 * This file defines the js-yaml schema that resolves numbers, booleans and nulls as Kubernetes' YAML library (go-yaml
 * 2) does: YAML 1.1 (`yes`, `on`) with go-yaml's own number syntax. Timestamps stay strings.
 */
const digits = "+-.0123456789".split("")

const int = defineScalarTag<number>("tag:yaml.org,2002:int", {
  implicit: true,
  implicitFirstChars: digits,
  resolve: (source) => wholeNumber(source) ?? NOT_RESOLVED,
  identify: () => false,
})

const float = defineScalarTag<number>("tag:yaml.org,2002:float", {
  implicit: true,
  implicitFirstChars: digits,
  resolve: (source) => fraction(source) ?? NOT_RESOLVED,
  identify: () => false,
})

const binary = defineScalarTag<string>("tag:yaml.org,2002:binary", {
  resolve(source) {
    const encoded = source.replaceAll(/[\r\n]/g, "")
    return encoded.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(encoded) ? fromBase64(encoded) : NOT_RESOLVED
  },
  identify: () => false,
})

/** go-yaml ignores tags that it does not know, such as `!Ref` or `!vault`. */
const unknownTags = ["!", "tag:"].flatMap((tagName) =>
  [strTag, sequence, mapping].map((tag) => ({ ...tag, tagName, matchByTagPrefix: true })),
)

export const kubernetesSchema: Schema = CORE_SCHEMA.withTags([
  boolYaml11Tag,
  int,
  float,
  nullYaml11Tag,
  mapping,
  sequence,
  ...mergeKeyTags,
  binary,
  ...unknownTags,
])
