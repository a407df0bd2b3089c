package dev.garrison.results.figures;

import java.awt.geom.Rectangle2D;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** The texts of an SVG file, and where they are. */
record SvgTexts(Rectangle2D page, List<Text> all) {
  /** One that is not turned. */
  record Text(String text, Rectangle2D box) {}

  static SvgTexts of(Figure figure) throws Exception {
    DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
    factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
    Element root =
        factory
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(Formats.svg(figure)))
            .getDocumentElement();
    List<Text> all = new ArrayList<>();
    NodeList texts = root.getElementsByTagName("text");
    for (int i = 0; i < texts.getLength(); i++) {
      Element text = (Element) texts.item(i);
      if (inherited(text, "transform").isEmpty()) {
        all.add(new Text(text.getTextContent(), box(text)));
      }
    }
    return new SvgTexts(new Rectangle2D.Double(0, 0, figure.width(), figure.height()), all);
  }

  List<String> words() {
    return all.stream().map(Text::text).toList();
  }

  private static Rectangle2D box(Element text) {
    int size = Integer.parseInt(inherited(text, "font-size").replace("px", ""));
    boolean bold = inherited(text, "font-weight").equals("bold");
    double width =
        (bold ? Look.bold(size) : Look.font(size))
            .getStringBounds(
                text.getTextContent().strip(),
                new java.awt.font.FontRenderContext(null, true, true))
            .getWidth();
    return new Rectangle2D.Double(
        Double.parseDouble(text.getAttribute("x")),
        Double.parseDouble(text.getAttribute("y")) - 0.8 * size,
        width,
        size);
  }

  private static String inherited(Element element, String name) {
    Node node = element;
    while (node instanceof Element one) {
      if (!one.getAttribute(name).isEmpty()) {
        return one.getAttribute(name);
      }
      node = one.getParentNode();
    }
    return "";
  }
}
