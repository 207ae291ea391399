// The page that explains bytes without a server: the explainer runs in the browser, and the bytes stay there.
(function () {
  "use strict";

  /** Longer addresses are cut off by some programs that people send them with. */
  const LONGEST_LINK = 8000;

  /** No link of that length holds more bytes than this, unless somebody made it to fill the memory. */
  const MOST_LINKED = 4 << 20;

  const form = document.getElementById("ask");
  const explained = document.getElementById("explained");
  const fields = ["message", "version", "frame"].map((id) => document.getElementById(id));
  const input = document.getElementById("input");

  /** Explains what is in the form. */
  function explain(whole) {
    const [message, version, frame] = fields.map((field) => field.value);
    const found = wirecord.explainText(input.value, { message, version, frame, whole });
    refuse(found.error);
    if (found.error) {
      return;
    }
    explained.innerHTML = found.html;
    if (found.more || explained.querySelector(".left-out")) {
      explained.prepend(button("Show all " + found.bytes.length + " bytes", () => explain(true)));
    }
    addLink(found.bytes);
    fold();
    explained.dispatchEvent(new Event("explained", { bubbles: true }));
  }

  /** Leaves the room to the explanation, as the page of a server does. */
  function fold() {
    const again = form.closest("details");
    again.open = false;
    again.querySelector("summary").textContent = "Change the input";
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
      form.closest("details").open = true;
    }
  }

  function paragraph(text, name) {
    const element = document.createElement("p");
    element.className = name;
    element.textContent = text;
    return element;
  }

  function button(text, action) {
    const element = document.createElement("button");
    element.type = "button";
    element.textContent = text;
    element.addEventListener("click", action);
    return element;
  }

  /** The link holds the bytes behind its hash sign, which browsers send to no server. */
  async function addLink(bytes) {
    const shown = explained.lastChild;
    const query = new URLSearchParams();
    const packed = await pipe(bytes, new CompressionStream("deflate-raw"), MOST_LINKED);
    if (explained.lastChild !== shown) {
      return; // newer input has replaced the explanation
    }
    const isShorter = packed.length < bytes.length;
    query.set(isShorter ? "deflated" : "bytes", toText(isShorter ? packed : bytes));
    fields.filter((field) => field.value !== "" && field.value !== "yes").forEach((field) => query.set(field.id, field.value));
    const place = paragraph("", "quiet");
    if (query.toString().length > LONGEST_LINK) {
      place.textContent = "A link to this message would be too long to share.";
    } else {
      const link = document.createElement("a");
      link.href = "#" + query;
      link.id = "link";
      link.textContent = "Link to this message";
      place.append(link, " (the URL contains its bytes).");
    }
    explained.prepend(place);
  }

  /** Explains what the address holds, if it does. */
  async function open() {
    const query = new URLSearchParams(location.hash.slice(1));
    const isPacked = query.has("deflated");
    if (!isPacked && !query.has("bytes")) {
      return;
    }
    try {
      let bytes = fromText(query.get(isPacked ? "deflated" : "bytes"));
      bytes = isPacked ? await pipe(bytes, new DecompressionStream("deflate-raw"), MOST_LINKED) : bytes;
      fields.forEach((field) => (field.value = query.get(field.id) || (field.id === "frame" ? "yes" : "")));
      show(Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join(""));
    } catch (e) {
      refuse("The link is invalid: it was probably truncated.");
    }
  }

  function show(text) {
    input.value = text;
    explain(false);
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
    show(wirecord.textOf(new Uint8Array(content)));
  }

  form.closest("details").hidden = false;
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    explain(false);
    if (explained.hasChildNodes()) {
      // The button is folded away now.
      explained.focus({ preventScroll: true });
    }
  });
  document.getElementById("file").addEventListener("change", (event) => {
    if (event.target.files.length > 0) {
      read(event.target.files[0]);
    }
  });
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    if (event.dataTransfer.files.length > 0) {
      event.preventDefault();
      read(event.dataTransfer.files[0]);
    }
  });
  addEventListener("hashchange", open);
  open();
  // Browsers fill the form in again for those who come back to the page, after it has loaded.
  addEventListener("pageshow", () => {
    if (input.value !== "" && !explained.hasChildNodes() && !/\b(bytes|deflated)=/.test(location.hash)) {
      explain(false);
    }
  });
})();
