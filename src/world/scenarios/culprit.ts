/** Something that was at fault in an incident. */
export type Culprit =
  | { readonly type: "commit"; readonly subject: string }
  /** `key` is the page's key of an object, such as "configmaps/shop/features". */
  | { readonly type: "object"; readonly key: string }
  | { readonly type: "machine"; readonly name: string }

/** The id of the answer in which the learner names a culprit. */
export const culpritAnswerId = "culprit"

/** The most characters that a recording accepts in an answer. */
export const answerMax = 600

/** A culprit as it is stored in that answer. The subject of a learner's own commit can have any length. */
export const culpritKey = (culprit: Culprit): string =>
  culprit.type === "commit"
    ? `commit/${culprit.subject}`.slice(0, answerMax)
    : culprit.type === "machine"
      ? `hosts/${culprit.name}`
      : culprit.key
