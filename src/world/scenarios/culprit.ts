/** Something that was at fault in an incident. */
export type Culprit =
  | { readonly type: "commit"; readonly subject: string }
  /** `key` is the page's key of an object, such as "configmaps/shop/features". */
  | { readonly type: "object"; readonly key: string }
  | { readonly type: "machine"; readonly name: string }

/** The id of the answer in which the learner names a culprit. */
export const culpritAnswerId = "culprit"

/** A culprit as it is stored in that answer. */
export const culpritKey = (culprit: Culprit): string =>
  culprit.type === "commit"
    ? `commit/${culprit.subject}`
    : culprit.type === "machine"
      ? `hosts/${culprit.name}`
      : culprit.key
