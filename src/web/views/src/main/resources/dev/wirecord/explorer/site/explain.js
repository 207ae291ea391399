// The page that explains bytes without a server: the explainer runs in the browser, and the bytes stay there.
(function () {
  "use strict";

  /** Longer addresses are cut off by some programs that people send them with. */
  const LONGEST_LINK = 8000;

  /** No link of that length holds more bytes than this, unless somebody made it to fill the memory. */
  const MOST_LINKED = 4 << 20;

  /** The fragment for input without a link. Without one, following the site's link to this page would keep that input. */
  const UNLINKED = "#unlinked";

  const form = document.getElementById("ask");
  const explained = document.getElementById("explained");
  const input = document.getElementById("input");

  /** The initial values of the other controls, which a link omits. */
  const DEFAULTS = Object.fromEntries(["message", "version", "frame"].map((id) => [id, form.elements[id].value]));

  /** The input and the choices that the page shows; null for the empty form. Each history entry has one as its state. */
  let shown = null;

  /** Explains what is in the form, in a new history entry. */
  function submit() {
    const state = { input: input.value, page: 0 };
    Object.keys(DEFAULTS).forEach((id) => (state[id] = form.elements[id].value));
    visit(state);
  }

  function visit(state) {
    try {
      history.pushState(state, "", UNLINKED);
    } catch (e) {
      // Browsers limit the size of a state. A reload then shows the empty form, and not an earlier message.
      history.pushState(null, "", UNLINKED);
    }
    show(state);
    if (explained.hasChildNodes()) {
      // The button that had the focus is gone or folded away.
      explained.focus({ preventScroll: true });
    }
  }

  /** Makes the form, the explanation and the address match a state. */
  function show(state) {
    shown = state;
    input.value = state ? state.input : "";
    Object.keys(DEFAULTS).forEach((id) => (form.elements[id].value = (state || DEFAULTS)[id]));
    explained.replaceChildren();
    const found = state ? wirecord.explainText(state.input, state) : {};
    refuse(found.error);
    fold(Boolean(found.html));
    if (found.html) {
      explained.innerHTML = found.html;
      explained.dispatchEvent(new Event("explained", { bubbles: true }));
      // Browsers sync their history, so private input stays out of the address, as rejected input does.
      if (found.whyPrivate) {
        explained.prepend(paragraph(found.whyPrivate, "quiet"));
      } else {
        addLink(state);
      }
    }
  }

  /** Leaves the room to an explanation, as the served page does. */
  function fold(isFolded) {
    const again = form.closest("details");
    again.open = !isFolded;
    again.querySelector("summary").textContent = isFolded ? "Change the input" : "Your message";
  }

  /** Says beside the box why nothing is explained; or that there is no reason any more. */
  function refuse(reason) {
    const before = document.getElementById("error");
    if (before) {
      before.remove();
    }
    input.removeAttribute("aria-invalid");
    input.removeAttribute("aria-describedby");
    if (reason) {
      const error = paragraph(reason, "failure");
      error.id = "error";
      error.setAttribute("role", "alert");
      input.setAttribute("aria-invalid", "true");
      input.setAttribute("aria-describedby", "error");
      input.parentElement.after(error);
      explained.replaceChildren();
      // The error is inside the form, which an earlier explanation has collapsed.
      fold(false);
    }
  }

  function paragraph(text, name) {
    const element = document.createElement("p");
    element.className = name;
    element.textContent = text;
    return element;
  }

  /** Puts a state into the URL fragment, which browsers send to no server, and links to it. */
  async function addLink(state) {
    const query = new URLSearchParams(Object.keys(DEFAULTS).filter((id) => state[id] !== DEFAULTS[id]).map((id) => [id, state[id]]));
    if (state.page) {
      query.set("page", state.page);
    }
    const text = new TextEncoder().encode(state.input);
    // The input comes last, so that any truncation makes the link invalid.
    query.set("input", text.length > MOST_LINKED ? "" : toText(await pipe(text, new CompressionStream("deflate-raw"), Infinity)));
    if (shown !== state) {
      return; // newer input has replaced the explanation
    }
    const place = paragraph("A link to this message would be too long to share.", "quiet");
    if (text.length <= MOST_LINKED && query.toString().length <= LONGEST_LINK) {
      history.replaceState(state, "", "#" + query);
      const link = document.createElement("a");
      link.href = "#" + query;
      link.id = "link";
      link.textContent = "Link to this message";
      place.replaceChildren(link, " (the URL contains your input).");
    }
    explained.prepend(place);
  }

  /** Shows the current history entry. One that came from a link has no state yet. */
  async function restore() {
    const address = location.href;
    try {
      const state = history.state || (await linkedState());
      if (location.href === address) {
        show(state);
      }
    } catch (e) {
      show(null);
      refuse("The link is invalid: it was probably truncated.");
    }
  }

  /** Returns the state in the URL fragment, or null. Saved links may have the bytes, plain or deflated, instead of the input. */
  async function linkedState() {
    const query = new URLSearchParams(location.hash.slice(1));
    const name = ["input", "deflated", "bytes"].find((each) => query.has(each));
    if (!name) {
      return null;
    }
    let bytes = fromText(query.get(name));
    bytes = name === "bytes" ? bytes : await pipe(bytes, new DecompressionStream("deflate-raw"), MOST_LINKED);
    const text = name === "input"
      ? new TextDecoder().decode(bytes)
      : Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
    const state = { input: text, page: Number(query.get("page")) };
    Object.keys(DEFAULTS).forEach((id) => (state[id] = query.get(id) ?? DEFAULTS[id]));
    return state;
  }

  /** Follows a link within the page without navigating, which would replace the input in the URL fragment. */
  function followInPage(event) {
    const link = event.target.closest("a[href^='#']");
    const target = link && document.getElementById(link.hash.slice(1));
    if (target) {
      event.preventDefault();
      target.scrollIntoView({ block: target.matches("[role=gridcell]") ? "center" : "start" });
      target.focus({ preventScroll: true });
    }
  }

  /** What a stream makes of bytes. */
  async function pipe(bytes, stream, most) {
    const reader = new Blob([bytes]).stream().pipeThrough(stream).getReader();
    const chunks = [];
    let size = 0;
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
      chunks.push(read.value);
      size += read.value.length;
      if (size > most) {
        throw new Error("too many bytes");
      }
    }
    return new Uint8Array(await new Blob(chunks).arrayBuffer());
  }

  /** Base64 with the letters that addresses may have. */
  function toText(bytes) {
    const letters = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
    return btoa(letters).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  }

  function fromText(text) {
    return Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
  }

  async function read(file) {
    let content;
    try {
      content = await file.arrayBuffer();
    } catch (e) {
      refuse(file.name + " cannot be read: " + e.message);
      return;
    }
    input.value = wirecord.textOf(new Uint8Array(content));
    // Choices in a collapsed form were made for the previous input, and the user cannot see them.
    const stale = form.closest("details").open ? [] : Object.keys(DEFAULTS).filter((id) => form.elements[id].value !== DEFAULTS[id]);
    stale.forEach((id) => (form.elements[id].value = DEFAULTS[id]));
    submit();
    if (stale.length > 0) {
      const note = paragraph("The choices for the previous input were cleared. To apply them to " + file.name
        + ", select them again in the form.", "notice");
      note.setAttribute("role", "status");
      explained.prepend(note);
    }
  }

  form.closest("details").hidden = false;
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    submit();
  });
  document.getElementById("file").addEventListener("change", (event) => {
    if (event.target.files.length > 0) {
      // The file's content is in the text area now, and may be edited there.
      read(event.target.files[0]).then(() => (event.target.value = ""));
    }
  });
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    const files = Array.from(event.dataTransfer.files);
    if (files.length > 0) {
      event.preventDefault();
    }
    if (files.length === 1) {
      read(files[0]);
    } else if (files.length > 1) {
      refuse("Drop one file at a time. None of these was read: " + files.map((file) => file.name).join(", ") + ".");
    }
  });
  explained.addEventListener("turn", (event) => {
    visit({ ...shown, page: event.detail });
    scrollTo(0, 0);
  });
  document.addEventListener("click", followInPage);
  addEventListener("popstate", restore);
  restore();
})();
