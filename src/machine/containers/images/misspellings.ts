import { usualPorts } from "../../../core/api/images/usual-ports.ts"
import { memoised } from "../../../core/base/memo.ts"
import { images } from "./catalogue.ts"

/** Whether one character that is added, left out, replaced or swapped with the next turns one name into the other. */
function isOneEditApart(a: string, b: string): boolean {
  if (a === b || Math.abs(a.length - b.length) > 1) return false
  let same = 0
  while (a[same] === b[same]) same++
  const [x, y] = [a.slice(same), b.slice(same)]
  const isSwapped = x[0] === y[1] && x[1] === y[0] && x.slice(2) === y.slice(2)
  return isSwapped || x.slice(1) === y.slice(1) || x.slice(1) === y || x === y.slice(1)
}

/** Names that differ in a digit, such as nodejs20 and nodejs22, are usually both real. */
const withoutDigits = (name: string): string => name.replaceAll(/\d/g, "")

/** Whether an unknown repository is a typo away from one that Orrery knows. It then does not get a stand-in. */
export const isMisspelling = memoised(
  (repository): boolean =>
    !(repository in usualPorts) &&
    [...images.map((image) => image.repository), ...Object.keys(usualPorts)].some(
      (known) => isOneEditApart(known, repository) && withoutDigits(known) !== withoutDigits(repository),
    ),
)
