/* oxlint-disable no-var, no-unused-vars -- old browsers must be able to parse this file */
// Shows a message instead of a blank page in browsers that are too old, and corrects an invalid language.
// It runs before the page's other scripts, and is written in ES5 so that old browsers can run it.
;(function () {
  function isSupported() {
    try {
      return Boolean(
        [].toSorted &&
          Intl.Segmenter &&
          CSS.registerProperty &&
          CSS.supports("color", "color-mix(in oklab, red, blue)") &&
          new CompressionStream("deflate-raw")
      )
    } catch (_) {
      return false
    }
  }

  // On Linux, a browser may report the system's locale, such as "C" or "en-US@posix", which is not a language tag.
  // Libraries pass it to Intl, which throws.
  try {
    Intl.getCanonicalLocales(navigator.language)
  } catch (_) {
    Object.defineProperty(navigator, "language", { value: "en-US", configurable: true })
  }

  if (isSupported()) return
  var message = document.createElement("p")
  message.setAttribute("role", "alert")
  message.style.cssText = "margin: 0; padding: 3em; font: 18px/1.5 sans-serif; color: #111; background: #fff"
  message.textContent =
    "This browser is too old to run Orrery. Update it to at least Chrome 111, Edge 111, Firefox 128 or Safari 16.4."
  // The application does not start without its root element.
  var root = document.getElementById("root")
  root.parentNode.replaceChild(message, root)
})()
