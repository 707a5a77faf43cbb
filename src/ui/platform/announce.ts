/** Long enough for a screen reader to take a message, and short enough that nobody finds it while reading the page. */
const keptMillis = 10_000

let region: HTMLElement | undefined
let last = ""

/** Screen readers ignore a live region that arrives together with its text, so call this well before `announce`. */
export function prepareAnnouncements(): HTMLElement {
  if (region?.isConnected) return region
  region = document.createElement("div")
  region.className = "sr-only top-0"
  region.ariaLive = "polite"
  region.dataset["testid"] = "announcer"
  document.body.append(region)
  return region
}

/** Has a screen reader speak a text, after what it is speaking now. */
export function announce(text: string): void {
  if (text.trim() === "") return
  const message = document.createElement("p")
  // Orca drops a message that equals the previous one.
  last = text === last ? `${text}\u00A0` : text
  message.textContent = last
  prepareAnnouncements().append(message)
  setTimeout(() => message.remove(), keptMillis)
}
