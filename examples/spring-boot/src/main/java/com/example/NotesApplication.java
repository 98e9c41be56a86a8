package com.example;

import io.kittenfs.client.KittenClient;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** A web service that keeps notes in KittenFS. */
@SpringBootApplication
public class NotesApplication {
  public static void main(String[] arguments) {
    SpringApplication.run(NotesApplication.class, arguments);
  }

  @Bean
  KittenClient store(@Value("${kitten.url}") String url, @Value("${kitten.token}") String token) {
    return KittenClient.at(url).token(token).build();
  }
}
